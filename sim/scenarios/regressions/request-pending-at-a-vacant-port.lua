-- CMF-04: a port becomes vacant and unregisters while a watcher's request is pending. The response must come before
-- the port goes out of service.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4", "ccm5" },
	groups = {
		g1 = { "ccm4" },
		g2 = { "ccm5", "ccm3", "ccm4" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001", enbloc = true },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	route_points = {
		{ "CTIRP_5001", pool = "p1", dn = "5001" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled", "Standard CTI Secure Connection" },
			devices = { "SEP000000000001", "CTIP_6001", "CTIRP_5001" } },
	},
}
]], { seed = "12263091", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm4" }, extended = true, key = "user1", wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm4", "ccm5", "ccm1" }, extended = true, wait = false })

app1:open("CTIP_6001", { media = "dynamic" })
app2:open("CTIP_6001", { media = "watch" })
advance "500ms"
c:deactivate("ccm4", "ctimanager")
c:phone("SEP000000000001"):call("6001")
advance "1ms"
app1:answer("CTIP_6001")
advance "400ms"
c:deactivate("ccm3", "ctimanager")
advance "300ms"
c:reset("CTIP_6001", { restart = true })
app2:answer("CTIRP_5001")
c:phone("SEP000000000001"):call("5001")
c:leave_group("user1", "Standard CTI Secure Connection")
c:phone("SEP000000000001"):call("1001")
c:phone("SEP000000000001"):answer()
c:phone("SEP000000000001"):hangup()
c:rest()
