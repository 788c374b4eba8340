-- A company with headquarters, two branches, and a call center at 5000.
-- Phones dial 911, or 9 and a national number. Outside callers dial any number that ends with an extension.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { Office = { "ccm2", "ccm3" }, Boston = { "ccm1", "ccm2" }, Denver = { "ccm3", "ccm2" } },
	pools = { Office = "Office", CTI = "Office", Boston = "Boston", Denver = "Denver" },
	sites = {
		Boston = { pools = { { "Boston", srst = true } } },
		Denver = { pools = { { "Denver", srst = true } } },
	},

	gateways = {
		{ "boston-gw", protocol = "MGCP", pool = "Boston", significant_digits = 4, answer = true,
			srst_patterns = { "911", "9.1[2-9]XXXXXXXXX" } },
		{ "denver-gw", protocol = "MGCP", pool = "Denver", significant_digits = 4, answer = true,
			srst_patterns = { "911", "9.1[2-9]XXXXXXXXX" } },
		{ "office-gw", protocol = "MGCP", pool = "Office", significant_digits = 4, answer = true },
	},
	route_groups = {
		{ "Boston", trunks = { "boston-gw" } },
		{ "Denver", trunks = { "denver-gw" } },
		{ "Office", trunks = { "office-gw" } },
	},
	local_route_groups = { { "Local" } },
	pool_route_groups = {
		{ "Boston", local_group = "Local", route_group = "Boston" },
		{ "CTI", local_group = "Local", route_group = "Office" },
		{ "Denver", local_group = "Local", route_group = "Denver" },
		{ "Office", local_group = "Local", route_group = "Office" },
	},
	-- An emergency call must leave at the caller's own site. Other calls can use the office's gateway.
	route_lists = {
		{ "emergency", route_groups = { "Local" }, group = "Office" },
		{ "outside", route_groups = { "Local", "Office" }, group = "Office" },
	},
	route_patterns = {
		{ "911", route_list = "emergency", urgent = true },
		{ "9.1[2-9]XXXXXXXXX", route_list = "outside", discard = "PreDot" },
	},

	-- 1001 is the operator, who gets the calls of an unreachable branch and of a failed call center.
	phones = {
		{ "SEP000000001001", count = 16, dn = "1001", pool = "Office" },
		{ "SEP000000002001", count = 8, dn = "2001", pool = "Boston", cfur = "1001" },
		{ "SEP000000003001", count = 8, dn = "3001", pool = "Denver", cfur = "1001" },
	},
	route_points = { { "CTIRP_5000", dn = "5000", pool = "CTI", cfna = "1001", cfof = "1001", ring = 90 } },
	ports = { { "CTIP_6001", count = 4, dn = "6001", pool = "CTI" } },
	users = {
		center = {
			application = true,
			password = "center",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004",
				"SEP000000001015", "SEP000000001016" },
		},
	},
	apps = {
		["Call-center"] = {
			kind = "ivr",
			user = "center",
			ctimanagers = { "ccm2", "ccm3" },
			config = {
				route_point = "CTIRP_5000",
				ports = { "CTIP_6001", count = 4 },
				agents = { agents = { "SEP000000001015", "SEP000000001016" } },
				operator = "1001",
				menus = {
					welcome = { say = "Thank you for calling. For an agent, press 1.", seconds = 60, tries = 100,
						keys = { ["1"] = "agents", ["0"] = "operator" } },
				},
			},
		},
	},
}
