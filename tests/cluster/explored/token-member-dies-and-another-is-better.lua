-- A phone at its third member asks the first for a token, and that one dies. The phone must fall
-- back to the second.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g1 = { "ccm1", "ccm2", "ccm3" } },
	pools = { p1 = "g1" },
	phones = { { "SEP000000000001", dn = "1001" } },
}
]])

c:kill("ccm2:callmanager")
c:kill("ccm1:callmanager")
advance "1s"
c:phone("SEP000000000001"):offhook()
c:start("ccm1:callmanager")
c:start("ccm2:callmanager")
advance "1s"
c:crash_at("ccm1:callmanager", "StationRegisterTokenReq", { moment = "before_handled" })
c:phone("SEP000000000001"):hangup()
advance "2s"
c:rest({ prove = true })
