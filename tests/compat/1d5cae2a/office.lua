return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { east = { "ccm1", "ccm2" }, west = { "ccm2", "ccm3" } },
	pools = { east = "east", west = "west", branch = "east" },
	sites = { branch = { pools = { { "branch", srst = true, connection_monitor = 60 } } } },
	phones = {
		{ "SEPA", dn = "1001", pool = "east", display = "Desk A" },
		{ "SEPB", dn = "1002", pool = "west", display = "Desk B" },
		{ "SEPC", dn = "1003", pool = "west", model = 7961, sip = true },
		{ "SEPX", dn = "2001", pool = "branch", cfur = "1001" },
		{ "SEPY", dn = "2002", pool = "branch" },
	},
	ports = { { "PORT", dn = "6001", pool = "west" } },
	route_points = { { "RP", dn = "5000", pool = "east", cfof = "7000" } },
	line_groups = { { "First", algorithm = "top_down", members = { "1002", "1003" } } },
	hunt_lists = { { "Support", group = "west", line_groups = { "First" } } },
	hunt_pilots = { { "7000", hunt_list = "Support", alerting_name = "Support" } },
	sip_trunks = { { "carrier", pool = "east", destinations = { "127.c.0.90" }, transport = "udp" } },
	gateways = {
		{ "S0/SU0/DS1-0@hq.example.com", protocol = "MGCP", pool = "east", group = "west",
			significant_digits = 4 },
		{ "192.0.2.1", protocol = "H.323", pool = "branch", significant_digits = 3, prefix = "2" },
	},
	route_groups = {
		{ "carriers", trunks = { "carrier", "S0/SU0/DS1-0@hq.example.com" }, algorithm = "top_down" },
		{ "router", trunks = { "192.0.2.1" } },
	},
	local_route_groups = { { "local" } },
	pool_route_groups = {
		{ "east", local_group = "local", route_group = "carriers" },
		{ "branch", local_group = "local", route_group = "router" },
	},
	route_lists = {
		{ "pstn", group = "east", route_groups = { "carriers" }, all_nodes = true },
		{ "emergency", group = "east", route_groups = { "local" } },
	},
	route_patterns = {
		{ "9.XXXXXXX", discard = "PreDot", route_list = "pstn" },
		{ "112", route_list = "emergency" },
	},
	users = {
		ivr = { application = true, password = "ivr", devices = { "RP", "PORT" },
			groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } },
	},
}
