-- A CallManager that was down during a call learns which member of a circular route group took it.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1" },
	phones = { { "SEP000000000001", pool = "p1", dn = "1001" } },
	gateways = {
		{ "gw1", protocol = "H.323", pool = "p1", group = "g1" },
		{ "gw2", protocol = "H.323", pool = "p1", group = "g1" },
	},
	route_groups = { { "rg", trunks = { "gw1", "gw2" }, algorithm = "circular" } },
	route_lists = { { "rl", route_groups = { "rg" }, group = "g1" } },
	route_patterns = { { "3XXX", route_list = "rl" } },
}
]], { speed = 10 })

advance "1s"
c:kill("ccm2:callmanager")
c:phone("SEP000000000001"):call("3000")
advance "1s"
c:rest({ prove = true })
