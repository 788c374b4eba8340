-- A phone does not open for a user that lacks the group that it requires. One alarm names the group.
local c = cluster [[ return {
	nodes = { "ccm1" }, groups = { main = { "ccm1" } }, pools = { office = "main" },
	phones = { { "SEP000000000001", dn = "1001", model = 8841, count = 2 } },
	users = { crm = { password = "crm", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
} ]]
local m = mark()
local crm = c:app("crm", { ctimanagers = { "ccm1" } })
expect(c, "CtiUserGroupMissing",
	{ LoginUserId = "crm", UserGroup = "Standard CTI Allow Control of Phones supporting Connected Xfer and conf" },
	from(m), clause "GRP-10")
crm:open "SEP000000000001"
expect(crm, "Response", { result = "DEVICE_RESTRICTED" }, clause "GRP-10")

m = mark()
c:associate("crm", "SEP000000000002")
expect(crm, "ProviderDeviceConfigurationChanged", from(m), clause "USR-04")
never(c, "CtiUserGroupMissing", within "500ms", from(m), clause "GRP-10")
