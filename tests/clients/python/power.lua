return {
	nodes = { "ccm1", { "ccm2", management = true } },
	groups = { g = { "ccm2", "ccm1" } },
	pools = { p = "g" },
	phones = { { "SEP000000002001", model = "Third-party SIP Device (Advanced)", dn = "2001",
		digest_user = "2001", digest_password = "2001" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" } } },
	-- Nothing is skipped while the test has a socket at a node without power.
	parameters = { ["Node Boot Time"] = 1, ["CTIManager Start Time"] = 1,
		["CallManager Start Time"] = 1, ["Web Service Start Time"] = 1 },
}
