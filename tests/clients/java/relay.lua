-- The cluster of RelayTest.
local function user(...)
	return { application = true, password = "secret", devices = { "PHONE1" },
	         groups = { "Standard CTI Enabled", ... } }
end

return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	parameters = { ["Cluster Security Mode"] = 1, ["Provider Open Time"] = 0 },
	phones = { { "PHONE1", dn = "1001" } },
	users = {
		app = user(),
		ivr = user("Standard CTI Secure Connection"),
		desk = user("Standard CTI Secure Connection"),
	},
}
