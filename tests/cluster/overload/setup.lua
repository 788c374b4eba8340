-- The start of each scenario of test_overload.c.
local TOPOLOGY = [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { west = { "ccm1", "ccm2" }, east = { "ccm2" } },
	pools = { west = "west", east = "east" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "west" },
		{ "SEP000000000002", dn = "1002", pool = "west", sip = true, model = 7961 },
		{ "SEP000000000003", dn = "1003", pool = "west", model = "Third-party SIP Device (Basic)",
			digest_user = "1003", digest_password = "1003" },
		{ "SEP000000000011", dn = "2001", pool = "east" },
	},
	ports = { { "CTIP_6001", dn = "6001", pool = "west" } },
	sip_trunks = { { "carrier", destinations = { "127.c.0.90" }, pool = "west" } },
	users = {
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001", "SEP000000000001", "SEP000000000002" },
		},
	},
} ]]
