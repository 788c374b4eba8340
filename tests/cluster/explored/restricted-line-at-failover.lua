-- A line is restricted while its device moves to another CallManager. It must be closed (CMF-11),
-- not retried forever.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm2", "ccm1" },
		g2 = { "ccm3", "ccm2", "ccm1" },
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
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "1444", speed = 10 })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm3", "ccm1" }, extended = true, wait = false })

app2:open("CTIRP_5000", { media = "none", auto_accept = true })
advance "10ms"
c:administer("change line CTIRP_5000 1 --allowcticontrolflag f")
c:kill("ccm3:callmanager")
c:rest({ prove = true })
