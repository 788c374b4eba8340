-- A transferred call moves on to the next gateway, and its record must still show the transfer.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2", "ccm1" },
		g2 = { "ccm1", "ccm2", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000003", pool = "p1", dn = "1003" },
		{ "SEP000000000004", pool = "p1", dn = "1004" },
	},
	gateways = { { "gw1", pool = "p2", protocol = "MGCP" }, { "gw2", pool = "p2", protocol = "MGCP", answer = true, srst_patterns = { "3XXX" } }, }, route_groups = { { "pstn", trunks = { "gw1", "gw2" } } }, route_lists = { { "out", route_groups = { "pstn" }, group = "g1" } }, route_patterns = { { "3XXX", route_list = "out" } },
	users = {
		user2 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000003", "SEP000000000004" } },
		em1 = { password = false }, em2 = { password = false },
	},
	numbers = { { "4001" }, { "4002" } },
	device_profiles = {
		{ "dp1", lines = { "4001" }, users = { "em1" } },
		{ "dp2", lines = { "4002", "4001" }, users = { "em2" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CDR Enabled Flag"] = true,
	},
}
]], { seed = "64106206", speed = 1 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm2" }, key = "user2", wait = false })

app1:open("SEP000000000003")
c:phone("SEP000000000004"):call("1003")
advance "1s"
c:phone("SEP000000000003"):answer()
advance "1ms"
app1:consult("SEP000000000003", "3000")
advance "3ms"
app1:complete("SEP000000000003")
c:set_group("g2", "ccm3")
advance "2s"
c:rest({ prove = true })
