-- The node is killed while a call is connected.
--
-- Written by rehome drill. Run it from the directory in which the drill ran:
--     rehome run --host=real --allow-spawn PATH/node-killed-connected.lua

local c = cluster("three-nodes", {
	parameters = {
		-- Phones must not end a call because the application sends no media.
		["Media Tick Interval"] = 60000,
		-- An offered call must outlast an outage, and delays on a busy machine.
		["CTI New Call Accept Timer"] = 300,
	},
})
local app = c:spawn {
	name = "drill",
	cmd = { "java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", "jtapi.jar:.", "Ivr" },
	user = "ivr",
	env = { REHOME_JOIN = "always" },
	open_stdin = true,
	wait = false,
}
local p = probe(app, {
	number = "5000",
	recovery = "300s",
	pause = "10s",
	-- Learned from the healthy run:
	caller = "SEP000000000008",
	lines = {
		"CTIP_6001/6001", "CTIP_6002/6002", "CTIP_6003/6003", "CTIP_6004/6004",
		"CTIRP_5000/5000",
	},
	actions = "redirect, answer",
	reacts = "25ms", takes = "655ms", keeps = "10494ms",
})
p:starts(within "309s")

p:call "connected"

p:without "ccm1"
c:kill "ccm1"
p:recovers()
p:handles_call()
