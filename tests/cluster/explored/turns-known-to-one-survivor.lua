-- When a CallManager fails after reporting turns of circular groups to only one node, the others learn them.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
		{ "SEP000000000003", pool = "p1", dn = "1003" },
	},
	line_groups = { { "lg", algorithm = "circular", members = { "1003" } } },
	hunt_lists = { { "hl", group = "g1", line_groups = { "lg" } } },
	hunt_pilots = { { "7100", hunt_list = "hl" } },
	gateways = { { "gw1", protocol = "H.323", pool = "p1", group = "g1" } },
	route_groups = { { "rg", trunks = { "gw1" }, algorithm = "circular" } },
	route_lists = { { "rl", route_groups = { "rg" }, group = "g1" } },
	route_patterns = { { "3XXX", route_list = "rl" } },
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
	},
}
]], { speed = 10 })

advance "1s"
c:cut("ccm1:callmanager", "ccm3:callmanager")
advance "5s"
c:phone("SEP000000000001"):call("3000")
c:phone("SEP000000000002"):call("7100")
advance "1s"
c:kill("ccm1:callmanager")
advance "5s"
c:rest({ prove = true })
