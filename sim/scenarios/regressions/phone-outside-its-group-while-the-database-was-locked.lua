-- A phone was registered at a CallManager that its group had lost meanwhile. When an application opened it, that CallManager
-- was asked to look whether it still belongs there; the database was locked, and the question was forgotten for good.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm2", "ccm1" } },
	pools = { p = "g" },
	phones = { { "SEP000000000001", dn = "1001" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
}
]])
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
settle "5s"

c:at("ccm1:callmanager", "CtiDeviceOpenDeviceRes", "lock_database", { moment = "after_sent" })
c:set_group("g", "ccm1")
ivr:open "SEP000000000001"
expect(ivr, "DeviceOutOfService", { device = "SEP000000000001", cause = "DEVICE_UNREGISTERED" }, clause "CTF-04")
advance "300ms"
c:unlock_database()
expect(ivr, "DeviceInService", { device = "SEP000000000001", node = "ccm1" }, clause "CMF-02")
