-- The primary fills up while a phone is in SRST, and the phone must return to the backup instead.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	sites = {
		site1 = { nodes = { }, pools = { { "p1", srst = true } }, },
	},
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "CTIRP_5000" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["SRST Registration Time"] = 0,
		["Maximum Number of Registered Devices"] = 2,
	},
}
]], { seed = "63000251", speed = 10 })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1" }, key = "user1", wait = false })

c:fail_wan("site1")
advance "20s"
app2:open("CTIRP_5000", { media = "dynamic", auto_accept = true })
c:rest({ prove = true })
