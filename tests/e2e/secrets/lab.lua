-- Each password in this folder has the mark for which e2e/test_secrets searches.
local mark = "Zq7Marked"

return {
	nodes = { { "ccm1", webdialer = true }, "ccm2" },
	groups = { devices = { "ccm1", "ccm2" } },
	pools = { devices = "devices" },
	phones = {
		{ "SEP000000001001", count = 2, dn = "1001" },
		{ "SEP000000002001", dn = "2001", digest_user = "anna", digest_password = mark .. "Digest" },
		{ "SEP000000002002", dn = "2002", digest_user = "bert",
			digest_hash = "5016eaf07eea0488e506fddc88057bc7" },
	},
	ports = { { "CTIP_6001", dn = "6001" } },
	users = {
		ivr = { application = true, password = "Zq7Marked \"ivr\"&/", devices = { "CTIP_6001" },
			groups = { "Standard CTI Enabled" } },
		ada = { password = mark .. "Ada", devices = { "SEP000000001001" } },
		carl = {
			password_hash = "$argon2id$v=19$m=8,t=1,p=1$Zq7MarkedAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
		},
	},
}
