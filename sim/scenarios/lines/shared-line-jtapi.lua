-- In JTAPI, a shared line has one connection. The phone that does not have the call is passive, and
-- the application can resume a held call there.
local c = cluster [==[ return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000002", dn = "2000" }, { "SEP000000000003", dn = "2000" } },
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } } },
} ]==]
local B, C = "SEP000000000002", "SEP000000000003"
local caller = c:phone "1001"
local ivr = c:app("ivr", { ctimanagers = { "ccm1" } })

ivr:open(B)
ivr:open(C)
expect(ivr, "LineInService", times(2))

local m = mark()
caller:call "2000"
expect(ivr, "jtapi.TermConnRingingEv", times(2))
ivr:answer(B)
expect(ivr, "jtapi.CallCtlTermConnTalkingEv", { terminal = B })
expect(ivr, "jtapi.TermConnPassiveEv", { terminal = C }, clause "CAL-01")
ivr:hold(B)
expect(ivr, "jtapi.CallCtlTermConnHeldEv", times(2), clause "CAL-01")
ivr:retrieve(C)
expect(ivr, "jtapi.CallCtlTermConnTalkingEv", { terminal = C }, clause "CAL-01")
expect(ivr, "jtapi.CallCtlTermConnBridgedEv", { terminal = B }, clause "CAL-01")
assert(seen(ivr, "jtapi.ConnCreatedEv", { address = "2000" }, from(m)) == 1)
assert(seen(ivr, "jtapi.ConnDisconnectedEv", from(m)) == 0)
caller:hangup()
expect(ivr, "jtapi.ConnDisconnectedEv", { address = "2000" }, clause "CAL-01")
