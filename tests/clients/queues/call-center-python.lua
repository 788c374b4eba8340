-- The cluster of call_center.py. Callers dial 7000 and wait there, hearing ringback.
return {
	nodes = { "pub", "sub1", "sub2" },
	groups = {
		first = { "sub1", "sub2", "pub" },
		second = { "sub2", "sub1", "pub" },
	},
	pools = { main = "first", helpdesk = "second" },
	phones = {
		-- A call that an agent's phone cannot take returns to the queue.
		{ "SEP000000003001", count = 2, dn = "3001", pool = "helpdesk", cfna = "7000", cfur = "7000" },
		{ "SEP000000003003", dn = "3003", model = 8845, pool = "main", cfna = "7000", cfur = "7000" },
		{ "SEP000000004000", dn = "4000", pool = "main", description = "Operator" },
		{ "SEP000000004001", count = 6, dn = "4001", pool = "main" },
	},
	-- The operator gets the calls that the application cannot take, or that wait for five minutes.
	route_points = {
		{ "RP_HELPDESK", dn = "7000", pool = "main", ring = 300, cfna = "4000", cfof = "4000" },
	},
	users = {
		helpdesk = {
			application = true,
			password = "helpdesk",
			groups = {
				"Standard CTI Enabled",
				"Standard CTI Allow Control of Phones supporting Connected Xfer and conf",
			},
			devices = { "RP_HELPDESK", "SEP000000003001", "SEP000000003002", "SEP000000003003" },
		},
	},
}
