-- Three phones for the conformance kit. conformance.ini is their lab file.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { main = { "ccm2", "ccm3" } },
	pools = { office = "main" },
	phones = { { "SEP0011223344A1", count = 3, dn = "48151" } },
	users = {
		tester = {
			application = true,
			password = "change-me",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP0011223344A1", "SEP0011223344A2", "SEP0011223344A3" },
		},
	},
}
