-- A stale node may read a forward that was set earlier through another device of the line.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm1" },
		g2 = { "ccm1", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001" } } },
		{ "SEP000000000004", pool = "p1", lines = { { dn = "1001" } } },
	},
}
]], { seed = "15792414", speed = 20 })

c:set_line("SEP000000000004", { cfa = "off", cfb = "off", cfna = "5501", cfof = "777", ring = "42", max_calls = "3", busy_trigger = "3" })
c:power_off("ccm1")
c:rest({ prove = true })
