-- A call that reaches a gateway through another node has a reason for its end.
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
		{ "SEP000000000003", pool = "p2", dn = "1003" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000", cfof = "3000" },
	},
	gateways = { { "gw1", pool = "p1", protocol = "MGCP" }, { "gw2", pool = "p1", protocol = "MGCP" }, }, route_groups = { { "pstn", trunks = { "gw1", "gw2" } } }, route_lists = { { "out", route_groups = { "pstn" }, group = "g1" } }, route_patterns = { { "3XXX", route_list = "out" } },
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000003", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "57017625", speed = 4 })
local app2 = c:app("app2", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, key = "user1", wait = false })

advance "150ms"
app2:open("CTIRP_5000", { media = "none" })
advance "100ms"
c:phone("SEP000000000003"):call("5000")
advance "100ms"
c:kill("app:app2")
c:phone("gw2"):call("1003")
advance "10ms"
c:phone("SEP000000000003"):answer()
c:rest({ prove = true })
