-- A cut loses a node's acceptance of a gateway, so the node sends it calls until its timer expires
-- (CAL-07).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2", "ccm3" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g1", p3 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
	},
	gateways = { { "gw1", pool = "p2", protocol = "MGCP", srst_patterns = { "911", "30XX" } }, { "gw2", pool = "p1", protocol = "H.323", srst_patterns = { "911", "31XX" } }, }, route_groups = { { "pstn", trunks = { "gw2", "gw1" } } }, route_lists = { { "emergency", route_groups = { "pstn" }, group = "g1" } }, route_patterns = { { "911" }, { "30XX", gateway = "gw1" } },
}
]], { seed = "76250052", speed = 20 })

c:predicted("SERVICE_WORKS", "faults stay")
c:rest({ prove = true })
c:cut("gw1", "ccm2:callmanager")
c:predicted("SERVICE_WORKS", "faults stay")
c:rest({ prove = true })
c:heal("gw1", "ccm2:callmanager")
advance "1ms"
c:cut("gw1", "ccm2:callmanager")
c:predicted("SERVICE_WORKS", "faults stay")
c:rest({ prove = true })
c:rest({ prove = true })
