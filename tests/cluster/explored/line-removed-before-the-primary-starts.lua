-- A line is removed before the primary starts, so that CallManager is not notified. The route point
-- fails over to it while the database is locked, and must still lose the line.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1", "ccm2" } },
	pools = { p1 = "g1" },
	route_points = {
		{ "CTIRP_5000", pool = "p1", lines = { { dn = "5000" }, { dn = "5500" } } },
	},
	users = {
		user1 = { password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]])
local app1 = c:app("app1", { user = "user1", ctimanagers = { "ccm2" } })

app1:open("CTIRP_5000", { media = "dynamic" })
advance "1s"
c:kill("ccm1:callmanager")
advance "1s"
c:administer("remove line CTIRP_5000 2")
c:freeze("ccm2:callmanager")
advance "1s"
c:start("ccm1:callmanager", { no_wait = true })
advance "2ms"
c:lock_database()
c:kill("ccm2:callmanager")
advance "8s"
c:unlock_database()
advance "5s"
c:rest({ prove = true })
