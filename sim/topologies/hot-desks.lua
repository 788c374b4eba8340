-- Extension Mobility: three desks, two users, and a login URL that names only ccm2.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { main = { "ccm2", "ccm3" } },
	pools = { office = "main" },
	phones = {
		{ "SEP000000000001", dn = "1001", extension_mobility = true },
		{ "SEP000000000002", dn = "1002", extension_mobility = true, model = 7961, sip = true },
		{ "SEP000000000003", dn = "1003", extension_mobility = true },
		{ "SEP000000000009", dn = "1009" },
	},
	numbers = { { "2001", cfur = "1009" }, { "2002" }, { "2100" } },
	device_profiles = {
		{ "Alice Desk", lines = { "2001", "2100" }, users = { "alice" } },
		{ "Bob Desk", lines = { "2002", "2100" }, users = { "bob" } },
	},
	login_services = { { "Extension Mobility", nodes = { "ccm2" } } },
	users = { alice = { password = "alice" }, bob = { password = "bob" } },
}
