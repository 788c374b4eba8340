-- The primary refuses a restricted line, and the application closes that line. Nothing keeps the route
-- point at a backup then (CMF-07).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm4", "ccm2", "ccm3" },
		g2 = { "ccm3", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "6502821", speed = 20 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm3", "ccm4" }, extended = true, wait = false })

app1:open("CTIRP_5000", { media = "dynamic", auto_accept = true })
advance "10ms"
c:administer("change line CTIRP_5000 1 --allowcticontrolflag f")
c:reset("CTIRP_5000")
advance "3ms"
app1:lineclose("CTIRP_5000", "5000")
c:rest({ prove = true })
