-- The cluster of NameTest.
local primary = "cucm-subscriber-01.datacenter-frankfurt.voice.infrastructure.emea.example.com"

return {
	nodes = { primary, "10.1.1.11" },
	groups = { all = { primary, "10.1.1.11" } },
	pools = { all = "all" },
	phones = {
		{ "TWIN", dn = "1001" },
		{ "twin", dn = "1002" },
		{ "Other", dn = "1003", model = 8845 },
		{ "ESCAPED", dn = "\\+14085550101" },
		{ "PLAIN", dn = "+14085550102" },
	},
	users = {
		app = {
			application = true,
			password = "s3cret",
			groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices",
				"Standard CTI Allow Control of Phones supporting Connected Xfer and conf" },
			devices = { "TWIN", "twin", "ESCAPED", "PLAIN" },
		},
	},
}
