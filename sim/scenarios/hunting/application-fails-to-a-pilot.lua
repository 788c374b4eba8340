-- The application of a route point fails. The waiting call follows forward on failure to a hunt
-- pilot, and so does a later call, by forward no answer.
local c = cluster "hunting"
local first, second = c:phone "1001", c:phone "1002"
local agent, other = c:phone "1011", c:phone "1012"
local ivr = c:app("ivr", { ctimanagers = { "ccm1", "ccm2" } })

ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" })
first:call "5000"
expect(ivr, "NewCall", { device = "CTIRP_5000" })

c:kill "app:ivr"
expect(agent, "StationCallState", { state = "RingIn" }, within "5s", clause "HNT-09 APF-03")
agent:answer()
expect(first, "StationCallState", { state = "Connected" }, clause "HNT-09")
first:hangup()
expect(agent, "StationCallState", { state = "OnHook" })

agent:forward "1019" -- does not apply to hunted calls
expect(agent, "StationForwardStat", { on = true })
local m = mark()
second:call "5000"
expect(agent, "StationCallState", { state = "RingIn" }, clause "HNT-08 HNT-09 APF-04")
expect(other, "SipInvite", within "15s", from(m), clause "HNT-06")
other:answer()
expect(second, "StationCallState", { state = "Connected" }, clause "HNT-02")
second:hangup()
expect(other, "SipBye")
