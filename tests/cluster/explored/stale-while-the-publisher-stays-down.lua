-- A subscriber cannot catch up while the publisher stays down.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000" } },
	},
}
]], { seed = "15754468", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1" }, extended = true, key = "user1", wait = false })

app1:open("CTIRP_5000")
c:crash_at("ccm1:ctimanager", "LineOpen", { nth = "1", moment = "after_handled" })
c:cut("app:app1", "ccm1:ctimanager")
c:kill("ccm1:callmanager")
c:rest({ prove = true })
