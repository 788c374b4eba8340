-- Auto-accept that was requested through a lost CTIManager ends if the line is reopened without it.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001" } } },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000" } },
	},
}
]], { seed = "15899525", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, extended = true, key = "user1", wait = false })

app1:open("CTIRP_5000", { auto_accept = true })
c:kill("ccm1:ctimanager")
advance "500ms"
c:power_off("ccm2")
advance "10s"
app1:unregister("CTIRP_5000")
app1:lineclose("CTIRP_5000", "5000")
c:rest({ prove = true })
