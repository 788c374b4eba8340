-- What the examples of docs/reference/verbs.md are about: three-nodes, and for each verb that needs it a second group, a second
-- pool, a site, directory servers, park numbers and a pickup group.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm1", "ccm2" }, others = { "ccm2", "ccm3" } },
	pools = { devices = "devices" },
	sites = { branch = { nodes = { "ccm3" } } },
	directory_servers = { { "ldap1" }, { "ldap2", site = "branch" } },

	phones = {
		{ "SEP000000000001", count = 8, model = 7960, dn = "1001", pickup_group = "all", extension_mobility = true },
	},
	route_points = {
		{ "CTIRP_5000", dn = "5000", cfna = "1007", cfof = "1008", ring = 90 },
		{ "CTIRP_5100", dn = "5100" },
	},
	ports = {
		{ "CTIP_6001", count = 4, dn = "6001" },
	},
	park_numbers = { { "8001", node = "ccm1" } },
	pickup_groups = { { "all", number = "8900" } },
	device_profiles = { { "roaming", lines = { "1008" }, users = { "alice" } } },
	login_services = { { "login", nodes = { "ccm1" } } },
	users = {
		alice = { password = false },
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004",
				"SEP000000000001" },
		},
		desk = { password = "desk", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000003" } },
		reception = {
			password = "reception",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000004", "CTIRP_5100", "SEP000000000005" },
		},
	},
	apps = {
		desk = { kind = "softphone", ctimanagers = { "ccm1", "ccm2" }, config = { phone = "SEP000000000003" } },
		reception = {
			kind = "attendant",
			ctimanagers = { "ccm1", "ccm2" },
			config = { phone = "SEP000000000004", queue = "CTIRP_5100", watch = { "SEP000000000005" } },
		},
	},
}
