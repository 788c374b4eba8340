-- An MGCP gateway at headquarters, and an H.323 gateway at a branch that has SRST.
-- Phones dial 9 and seven digits, and use the gateway of their own site first.
-- Outside callers dial any number that ends with an extension.
return {
	nodes = { "ccm1", "ccm2" },
	groups = { central = { "ccm1", "ccm2" } },
	pools = { headquarters = "central", branch = "central" },
	sites = {
		branch = { pools = { { "branch", srst = true } } },
	},

	gateways = {
		{ "branch-gw", protocol = "H.323", pool = "branch", channels = 4, significant_digits = 4,
			srst_patterns = { "9.XXXXXXX", "911" } },
		{ "hq-gw", protocol = "MGCP", pool = "headquarters", channels = 23, significant_digits = 4 },
	},
	route_groups = { { "hq", trunks = { "hq-gw" } }, { "branch", trunks = { "branch-gw" } } },
	local_route_groups = { { "Local" } },
	pool_route_groups = {
		{ "branch", local_group = "Local", route_group = "branch" },
		{ "headquarters", local_group = "Local", route_group = "hq" },
	},
	route_lists = {
		{ "emergency", route_groups = { "Local" } },
		{ "pstn", route_groups = { "Local", "hq", "branch" } },
	},
	route_patterns = {
		{ "9.[2-9]XXXXXX", route_list = "pstn", discard = "PreDot" },
		{ "911", route_list = "emergency" },
	},

	phones = {
		{ "SEP000000001001", count = 3, dn = "1001", pool = "headquarters" },
		{ "SEP000000002001", count = 2, dn = "2001", pool = "branch" },
	},
	route_points = { { "CTIRP_5000", dn = "5000", pool = "headquarters", cfna = "1001" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001", pool = "headquarters" } },
	users = {
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002", "SEP000000001001" },
		},
	},
}
