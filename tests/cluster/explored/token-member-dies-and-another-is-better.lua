-- A phone at its third member asks the first for a token, and that one dies. The phone must fall
-- back to the second.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g1 = { "ccm1", "ccm2", "ccm3" } },
	pools = { p1 = "g1" },
	phones = { { "SEP000000000001", dn = "1001" } },
	parameters = {
		["Station Standby KeepAlive Interval"] = 1,
		["Station Registration Retry Interval"] = 1,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Station Registration Rate"] = 0,
		["Replication Catch-Up Time"] = 0,
	},
}
]])

c:kill("ccm2:callmanager")
c:kill("ccm1:callmanager")
advance "1s"
c:phone("SEP000000000001"):offhook()
c:start("ccm1:callmanager", { no_wait = true })
advance "2ms"
c:start("ccm2:callmanager", { no_wait = true })
advance "2ms"
advance "3s"
c:crash_at("ccm1:callmanager", "StationRegisterTokenReq", { moment = "before_handled" })
c:phone("SEP000000000001"):hangup()
advance "2s"
c:rest({ prove = true })
