-- A line is removed while an open is pending at a member that then fails. The next member has
-- started after the change, and the route point must still lose the line.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	route_points = {
		{ "CTIRP_5000", pool = "p1", lines = { { dn = "5000" }, { dn = "5500" } } },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "14529410", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, wait = false })

app1:open("CTIRP_5000", { media = "dynamic" })
c:slow("ccm2:ctimanager", "ccm2:callmanager", "1808ms")
c:drop_link("app:app1", "ccm1:ctimanager")
c:kill("ccm1:callmanager")
advance "10ms"
c:administer("remove line CTIRP_5000 2")
c:at("ccm2:callmanager", "CcLineCloseRes", "freeze ccm2:callmanager", { nth = "1", moment = "before_handled" })
c:start("ccm1:callmanager", { no_wait = true })
advance "5s"
c:rest({ prove = true })
