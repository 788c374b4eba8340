-- The cluster of CallCenter.java. Callers dial 5000 and wait on the ports 5101 to 5104.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		cti = { "ccm1", "ccm2" },
		agents = { "ccm2", "ccm3" },
		office = { "ccm3", "ccm1" },
	},
	pools = { cti = "cti", agents = "agents", office = "office" },
	phones = {
		-- A call that an agent's phone cannot take returns to the queue.
		{ "SEP000000002001", count = 2, dn = "2001", pool = "agents", cfna = "5000", cfur = "5000" },
		{ "SEP000000001000", dn = "1000", pool = "office", description = "Reception" },
		{ "SEP000000001001", count = 5, dn = "1001", pool = "office" },
	},
	-- Reception gets the calls that the application cannot take.
	route_points = {
		{ "RP_SUPPORT", dn = "5000", pool = "cti", ring = 300, cfna = "1000", cfof = "1000" },
	},
	ports = {
		{ "QUEUE_5101", count = 4, dn = "5101", pool = "cti", ring = 90, cfna = "1000", cfof = "1000" },
	},
	users = {
		callcenter = {
			application = true,
			password = "callcenter",
			groups = { "Standard CTI Enabled" },
			devices = {
				"RP_SUPPORT",
				"QUEUE_5101",
				"QUEUE_5102",
				"QUEUE_5103",
				"QUEUE_5104",
				"SEP000000002001",
				"SEP000000002002",
			},
		},
	},
}
