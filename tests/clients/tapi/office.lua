-- The cluster of the programs that use office.h. The user controls every device but 1006.
return {
	nodes = { "ccm1" },
	parameters = { ["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0 },
	groups = { devices = { "ccm1" } },
	pools = { devices = "devices" },
	partitions = { "desks" },
	park_numbers = { { "7700", node = "ccm1" } },
	pickup_groups = { { "sales", number = "7900" } },
	phones = {
		{ "SEP000000000001", model = 7960, dn = "1001", display = "Zoë €", pickup_group = "sales" },
		{ "SEP000000000002", model = 7960, dn = "1002", display = "Иван 𠮷", pickup_group = "sales" },
		{ "SEP000000000003", model = 7960, dn = "1003" },
		{ "SEP000000000004", model = 7960, dn = "+14085551212" },
		{ "SEP000000000005", model = 7960, dn = "1005", partition = "desks" },
		{ "SEP000000000006", model = 7960, dn = "1006" },
	},
	route_points = { { "CTIRP_5000", dn = "5000" } },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = {
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "SEP000000000003",
				"SEP000000000004", "SEP000000000005", "CTIRP_5000", "CTIP_6001" },
		},
	},
}
