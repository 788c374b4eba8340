-- A lab for real SIP clients. Softphones register as 2001 and 2002; the user name and the password
-- equal the number. 1001 and 1002 are simulated phones, and 1002 answers by itself. The auto
-- attendant is at 5000. Numbers that start with 9 go over the trunk, without the 9, and the trunk's
-- far end can call every number. In its address, c stands for the number of the cluster.
return {
	nodes = { "ccm1", "ccm2" },
	groups = { devices = { "ccm1", "ccm2" } },
	pools = { devices = "devices" },

	phones = {
		{ "SEP000000000001", model = 7960, dn = "1001" },
		{ "SEP000000000002", model = 7960, dn = "1002", auto_answer = "speaker" },
		{ "SEP000000002001", count = 2, model = "Third-party SIP Device (Advanced)", dn = "2001",
			digest_user = "2001", digest_password = "2001" },
	},
	route_points = {
		{ "CTIRP_5000", dn = "5000", cfna = "1001", cfof = "1001", ring = 90, max_calls = 1000,
			busy_trigger = 1000 },
	},
	ports = {
		{ "CTIP_6001", count = 4, dn = "6001" },
	},

	sip_trunks = {
		{ "lab-trunk", destinations = { "127.c.0.90:5060" }, transport = "udp", all_nodes = true },
	},
	route_groups = { { "lab-group", trunks = { "lab-trunk" }, algorithm = "top_down" } },
	route_lists = { { "lab-list", route_groups = { "lab-group" }, all_nodes = true } },
	route_patterns = { { "9.XXXX", discard = "PreDot", route_list = "lab-list" } },

	users = {
		aa = {
			application = true,
			password = "aa",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004" },
		},
	},
	apps = {
		aa = { kind = "autoattendant", ctimanagers = { "ccm1", "ccm2" }, config = "sip-lab" },
	},
}
