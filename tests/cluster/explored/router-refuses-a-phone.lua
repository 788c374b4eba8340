-- A full SRST router refuses a phone whose old registration it still has. The phone must try again.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	sites = {
		site1 = { nodes = { "ccm1" }, pools = { { "p1", srst = true } }, apps = { "app1" }, },
	},
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
		{ "SEP000000000003", pool = "p1", dn = "1003" },
	},
	parameters = {
		["Station Boot Time"] = 3,
		["Station Registration Rate"] = 0,
		["SRST Registration Time"] = 0,
		["Maximum Number of Registered Devices"] = 3,
	},
}
]], { seed = "64216593", speed = 10 })

c:kill("ccm1:callmanager")
advance "1ms"
c:phone("SEP000000000002"):unplug()
c:phone("SEP000000000002"):plug()
advance "1300287us"
c:rest({ prove = true })
