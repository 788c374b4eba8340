return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { east = { "ccm1", "ccm2" }, west = { "ccm2", "ccm3" } },
	pools = { east = "east", west = "west" },
	phones = {
		{ "SEPA", dn = "1001", pool = "east", display = "Desk A" },
		{ "SEPB", dn = "1002", pool = "west", display = "Desk B" },
		{ "SEPC", dn = "1003", pool = "west", model = 7961, sip = true },
		{ "SEPX", dn = "2000", pool = "east" },
		{ "SEPY", dn = "2000", pool = "west", model = 7961, sip = true },
		{ "SEP000000003001", dn = "3001", pool = "east", model = "Third-party SIP Device (Advanced)",
			digest_user = "3001", digest_password = "3001" },
	},
	ports = { { "PORT", dn = "6001", pool = "west" }, { "SHARED", dn = "2000", pool = "west" } },
	route_points = { { "RP", dn = "5000", pool = "east", cfof = "7000" } },
	line_groups = {
		{ "First", algorithm = "top_down", members = { "1002", "1003" } },
		{ "Everyone", algorithm = "broadcast", members = { "1002", "1003", "6001" } },
	},
	hunt_lists = {
		{ "Support", group = "west", line_groups = { "First" } },
		{ "Urgent", group = "east", line_groups = { "Everyone" } },
	},
	hunt_pilots = {
		{ "7000", hunt_list = "Support", alerting_name = "Support", cfna = "2000" },
		{ "7001", hunt_list = "Urgent" },
	},
	sip_trunks = {
		{ "carrier", pool = "east", destinations = { "127.c.0.90" }, transport = "udp",
			significant_digits = 4 },
	},
	route_groups = { { "carriers", trunks = { "carrier" }, algorithm = "top_down" } },
	route_lists = { { "pstn", group = "east", route_groups = { "carriers" }, all_nodes = true } },
	route_patterns = { { "9.XXXXXXX", discard = "PreDot", route_list = "pstn" } },
	users = {
		ivr = { application = true, password = "ivr", devices = { "RP", "PORT", "SHARED" },
			groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } },
	},
}
