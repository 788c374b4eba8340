-- Who may log in, and who is told why not: a wrong password, a user that nobody knows, one outside Standard CTI Enabled, a name that
-- is too long for CTIManagers.
local c = cluster "three-nodes"

local function refused(app, user, password, result)
	local a = c:app(app, { user = user, password = password, ctimanagers = { "ccm1" } })
	expect(a, "Response", { result = result }, clause "USR-05")
	never(a, "ProviderInService", within "1s", clause "USR-05")
end

refused("guesses", "ivr", "wrong", "DIRECTORY_LOGIN_FAILED")
refused("unknown", "nobody", "ivr", "DIRECTORY_LOGIN_FAILED")
refused("long", string.rep("a", 32), "ivr", "INVALID_PARAMETER")

c:administer "add enduser anna --lastname Berg --password secret"
refused("outside", "anna", "secret", "DIRECTORY_LOGIN_NOT_ALLOWED")
c:administer "add membership anna 'Standard CTI Enabled'"
local anna = c:app("inside", { user = "anna", password = "secret", ctimanagers = { "ccm1" } })
expect(anna, "ProviderInService", clause "USR-05")
-- What an administrator has changed is not judged by what the topology says.
c:rest()
