return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { east = { "ccm1", "ccm2" }, west = { "ccm2", "ccm3" } },
	pools = { east = "east", west = "west", branch = "east" },
	sites = {
		branch = { pools = { { "branch", srst = true, connection_monitor = 60 } }, apps = { "desk" } },
		backup = { nodes = { "ccm3" } },
	},
	phones = {
		{ "SEPA", dn = "1001", pool = "east", enbloc = true },
		{ "SEPB", dn = "1002", pool = "west" },
		{ "SEPC", dn = "1003", pool = "west", model = 7961, sip = true },
		{ "SEPX", dn = "2001", pool = "branch" },
	},
	ports = { { "PORT", dn = "6001", pool = "west" } },
	gateways = {
		{ "hq-gw", protocol = "MGCP", pool = "east", significant_digits = 4, channels = 23,
			circuit = "cas", switchback = "delayed", switchback_delay = 3 },
		{ "branch-gw", protocol = "H.323", pool = "branch", significant_digits = 4, channels = 2,
			answer = true, preserve = true, srst_patterns = { "9.[2-9]XXXXXX", "911" } },
	},
	route_groups = { { "hq", trunks = { "hq-gw" } }, { "router", trunks = { "branch-gw" } } },
	local_route_groups = { { "local" } },
	pool_route_groups = {
		{ "east", local_group = "local", route_group = "hq" },
		{ "branch", local_group = "local", route_group = "router" },
	},
	route_lists = { { "emergency", group = "east", route_groups = { "local" } } },
	route_patterns = { { "911", route_list = "emergency" } },
	users = {
		ivr = { application = true, password = "ivr", devices = { "PORT" },
			groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } },
	},
}
