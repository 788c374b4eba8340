-- A call ends just as its consultation begins. The unreported second leg keeps the route point from
-- leaving, and the pending reset must be carried out when that leg ends.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm3", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000003", pool = "p2", dn = "1003", pickup_group = "all" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000" },
	},
	pickup_groups = { { "all", number = "7900" } },
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Auto Call Pickup Enabled"] = true,
	},
	line_groups = {
		{ "lg1", members = { } },
		{ "lg2", members = { } },
	},
	hunt_lists = {
		{ "hl1", group = "g2", line_groups = { "lg1" } },
		{ "hl2", group = "g1", line_groups = { "lg2" } },
	},
	hunt_pilots = {
		{ "7100", hunt_list = "hl1", cfb = "1003" },
		{ "710X", hunt_list = "hl2" },
	},
}
]], { seed = "14604661", speed = 1 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm3", "ccm1" }, key = "user2", wait = false })

app1:open("CTIRP_5000")
c:phone("SEP000000000001"):call("7100")
advance "10ms"
app1:pickup("CTIRP_5000", "7900")
advance "500ms"
c:reset("CTIRP_5000")
advance "1ms"
c:cut("app:app1", "ccm3:ctimanager", { one_way = true })
advance "1ms"
c:set_line("CTIRP_5000", { cfa = "off", cfb = "off", cfna = "1002", cfof = "off", ring = "24", max_calls = "2", busy_trigger = "1" })
app1:conference("CTIRP_5000", "1002")
advance "100ms"
c:rest({ prove = true })
