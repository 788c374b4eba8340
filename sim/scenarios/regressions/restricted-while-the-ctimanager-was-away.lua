-- APP-08: a softphone lost its only CTIManager in a call at its user's phone. When it was back the phone was restricted from CTI, and the
-- call stayed on the softphone's screen for ever.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm2" } },
	pools = { p = "g" },
	phones = { { "SEP000000000001", count = 2, dn = "1001", pool = "p" } },
	users = { ben = { password = "ben", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
	apps = { ben = { kind = "softphone", ctimanagers = { "ccm1" }, config = { phone = "SEP000000000001" } } },
}
]])
local ben, other = c:app "ben", c:phone "SEP000000000002"

expect(ben, "LineInService")
local m = mark()
ben:call "1002"
expect(other, "StationCallState", { state = "RingIn" }, from(m))
other:answer()
expect(ben, "Shown", { text = "connected with 1002" }, from(m))
m = mark()
c:kill "ccm1:ctimanager"
expect(ben, "ProviderOutOfService", from(m))
c:set_device("SEP000000000001", { cti = "restricted" })
c:start "ccm1:ctimanager"
expect(ben, "Shown", { text = "the call with 1002 is over" }, from(m), clause "APP-08")
