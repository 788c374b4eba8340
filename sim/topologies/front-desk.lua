-- Three nodes with an auto attendant at 5000, which starts with the cluster: what it does is in
-- sim/applications/front-desk.lua. 1001 is the operator.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm1", "ccm2" } },
	pools = { devices = "devices" },

	phones = {
		{ "SEP000000000001", count = 8, model = 7960, dn = "1001" },
	},
	-- Calls that come while the attendant is gone ring at the operator's.
	route_points = {
		{ "CTIRP_5000", dn = "5000", cfna = "1001", cfof = "1001", ring = 90, max_calls = 1000,
			busy_trigger = 1000 },
	},
	ports = {
		{ "CTIP_6001", count = 4, dn = "6001" },
	},
	users = {
		aa = {
			application = true,
			password = "aa",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004" },
		},
	},
	apps = {
		aa = { kind = "autoattendant", ctimanagers = { "ccm1", "ccm2" }, config = "front-desk" },
	},
}
