-- Three nodes with a hotline at 5100, which starts with the cluster: what it does is in
-- sim/applications/hotline.lua. 1003 and 1004 are its agents; 1002 is a customer.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm1", "ccm2" } },
	pools = { devices = "devices" },

	phones = {
		{ "SEP000000000001", count = 8, model = 7960, dn = "1001" },
	},
	route_points = {
		{ "CTIRP_5100", dn = "5100", cfna = "1001", cfof = "1001", ring = 90, max_calls = 1000,
			busy_trigger = 1000 },
	},
	ports = {
		{ "CTIP_6101", count = 4, dn = "6101" },
	},
	users = {
		hotline = {
			application = true,
			password = "hotline",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5100", "CTIP_6101", "CTIP_6102", "CTIP_6103", "CTIP_6104",
				"SEP000000000003", "SEP000000000004" },
		},
	},
	apps = {
		hotline = { kind = "ivr", ctimanagers = { "ccm1", "ccm2" }, config = "hotline" },
	},
}
