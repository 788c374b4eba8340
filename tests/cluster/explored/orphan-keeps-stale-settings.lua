-- A route point waits for an owner with the settings that a stale CTIManager gave it (CTF-09).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1", "ccm2", "ccm3" },
		g2 = { "ccm1", "ccm2", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001" } } },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
		{ "SEP000000000003", pool = "p2", dn = "1001" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIP_6001", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Node Boot Time"] = 0,
		["Replication Catch-Up Time"] = 0,
		["Maximum Number of Registered Devices"] = 4,
	},
}
]], { seed = "76244267", speed = 1 })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm1", "ccm2" }, wait = false })

c:break_replication("ccm3")
c:set_device("CTIRP_5000", { cti = "restricted" })
c:administer("change line CTIRP_5000 1 --allowcticontrolflag f")
c:power_off("ccm2")
c:start("ccm2", { no_wait = true })
advance "2ms"
app2:open("CTIP_6001", { auto_accept = true })
app2:open("CTIRP_5000")
advance "100ms"
c:kill("ccm3:ctimanager")
c:rest({ prove = true })
