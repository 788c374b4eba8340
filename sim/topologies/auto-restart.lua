-- As three-nodes, with a service manager on each node: a CallManager or CTIManager that dies is started
-- again, three times in a row. Off unless a topology says so: a scenario that kills wants to see
-- who takes over.
return {
	auto_restart = true,
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm1", "ccm2" } },
	pools = { devices = "devices" },

	phones = {
		{ "SEP000000000001", count = 8, model = 7960, dn = "1001" },
	},
	route_points = {
		{ "CTIRP_5000", dn = "5000", cfna = "1007", cfof = "1008", ring = 90 },
	},
	ports = {
		{ "CTIP_6001", count = 4, dn = "6001" },
	},
	users = {
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004",
				"SEP000000000001" },
		},
	},
}
