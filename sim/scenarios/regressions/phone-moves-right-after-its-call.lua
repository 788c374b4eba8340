-- CMF-15, CAL-01: a phone returned to a better CallManager right after a call, and its registration there was heard of before the end of the
-- call: applications were told that the call had failed (27), and never that its stream had stopped.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { first = { "ccm1", "ccm2" }, second = { "ccm2" } },
	pools = { first = "first", second = "second" },
	phones = { { "SEP000000000001", dn = "1001", pool = "first" }, { "SEP000000000002", dn = "1002", pool = "second" } },
	users = { ivr = { password = "secret", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })

c:kill("ccm1", "callmanager")
local m = mark()
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { device = "SEP000000000001", node = "ccm2" }, from(m))
m = mark()
bert:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, from(m))
anna:answer()
expect(ivr, "StartReception", { device = "SEP000000000001" }, from(m))

c:start("ccm1", "callmanager")
c:slow("ccm2:callmanager", "ccm1:ctimanager", "300ms")
advance(scaled "61s") -- until the phone has polled ccm1
m = mark()
anna:hangup()
expect(ivr, sequence {
	{ "StopReception",      device = "SEP000000000001" },
	{ "CallClosed",         device = "SEP000000000001", cause = "NORMALCALLCLEARING" },
	{ "DeviceOutOfService", device = "SEP000000000001", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
	{ "DeviceInService",    device = "SEP000000000001", node = "ccm1" },
}, from(m), clause "CAL-01")
