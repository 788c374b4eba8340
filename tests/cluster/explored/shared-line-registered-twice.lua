-- A phone has left a registration behind when a held call on its shared line ends.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2", "ccm3" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1001" },
		{ "SEP000000000003", pool = "p2", dn = "1003" },
	},
	park_numbers = { { "8820", node = "ccm2" }, },
	parameters = {
		["Station Boot Time"] = 3,
	},
}
]], { seed = "15786951", speed = 10 })

c:set_group("g2", "ccm3")
c:phone("SEP000000000002"):call("1003")
advance "10ms"
c:phone("SEP000000000003"):answer()
advance "1ms"
c:phone("SEP000000000003"):park()
c:phone("SEP000000000002"):hold()
c:unplug("SEP000000000001")
advance "1ms"
c:phone("SEP000000000002"):call("5000")
c:rest({ prove = true })
