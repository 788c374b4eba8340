-- Tests answer.c by freezing it and cutting its connection. Build it as its first line shows, and
-- put it in PATH. It needs no arguments, because libcti reads the environment.
--
-- PATH=.:$PATH rehome run spawn-c.lua --host=real --allow-spawn --speed 10 --narrate

local c = cluster "three-nodes"
local a = c:phone "SEP000000000001"
local app = c:spawn { cmd = { "answer" }, user = "ivr", ctimanagers = { "ccm2", "ccm3" } }
expect(app, "LineInService", { device = "CTIRP_5000" }, within "5s")

say "The application answers a call."
a:call "5000"
expect(app, "CallStateChanged", { state = "CONNECTED" }, within "5s")
a:hangup()
expect(app, "CallClosed", within "5s")

say "It hangs: after two heartbeat intervals its CTIManager declares it dead."
c:freeze "app:answer"
expect(c, "CtiProviderCloseHeartbeatTimeout", { NodeID = "ccm2" }, within "70s")
c:thaw "app:answer"
expect(app, sequence {
	{ "ProviderInService", node = "ccm3" },
	{ "LineInService", device = "CTIRP_5000" },
}, within "10s")

say "It is cut off from its current CTIManager and returns to the primary."
c:cut("app:answer", "ccm3")
expect(app, sequence {
	{ "ProviderOutOfService" },
	{ "ProviderInService", node = "ccm2" },
}, within "90s")
c:term "app:answer"
