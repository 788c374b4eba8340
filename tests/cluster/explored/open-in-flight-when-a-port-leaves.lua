-- A port is reset while an open is on its way to the CallManager, and the CTIManager then loses
-- its applications. The CallManager must not keep the registration.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6001", pool = "p2", lines = { { dn = "6001" } } },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "18896", speed = 20 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm1" }, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, wait = false })

app1:open("CTIP_6001", { media = "none" })
advance "10ms"
app1:unregister("CTIP_6001")
app2:open("CTIP_6001", { media = "dynamic" })
c:slow("ccm2:ctimanager", "ccm2:callmanager", "160ms")
c:at("ccm2:callmanager", "DaUnregisterReq", "freeze ccm2:callmanager", { nth = "1", moment = "before_handled" })
c:reset("CTIP_6001")
advance "10ms"
c:thaw("ccm2:callmanager", { batch = true })
c:term("ccm1:ctimanager")
c:at("ccm2:ctimanager", "CtiDeviceUnregisterNotify", "freeze ccm2:ctimanager", { nth = "1", moment = "before_handled" })
advance "1s"
c:rest({ prove = true })
