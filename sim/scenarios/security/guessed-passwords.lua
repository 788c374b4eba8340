-- Who guesses passwords is refused after five, without his password being looked at, until a while has gone by; the right user
-- elsewhere, and another one at the address of who guesses, come in meanwhile.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	ports = { { "CTIP_6001", pool = "p", dn = "6001" } },
	users = {
		ivr = { application = true, password = "secret", devices = { "CTIP_6001" }, groups = { "Standard CTI Enabled" } },
		other = { application = true, password = "secret", devices = { "CTIP_6001" }, groups = { "Standard CTI Enabled" } },
	},
	parameters = { ["Failed Login Timer"] = 15 },
}
]]

local thief = c:app("thief", { user = "ivr", password = "guess", ctimanagers = { "ccm1" } })
expect(thief, "Response", { result = "DIRECTORY_LOGIN_FAILED" }, clause "USR-05")
local m
for i = 2, 5 do
	m = mark()
	thief:provider_open { password = "guess" .. i }
	expect(thief, "Response", { result = "DIRECTORY_LOGIN_FAILED" }, from(m), clause "USR-05")
end
expect(c, "kCtiDirectoryLoginFailure", { LoginUserId = "ivr" }, within "1s", from(m), clause "USR-05")
m = mark()
thief:provider_open { password = "secret" }
expect(thief, "Response", { result = "TEMPORARY_FAILURE" }, from(m), clause "USR-05")
expect(c, "CtiProviderOpenFailure", { LoginUserId = "ivr" }, within "1s", from(m), clause "USR-05")

-- Nobody else notices.
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
expect(ivr, "ProviderOpenCompleted", {}, from(m), clause "USR-05")
thief:provider_open { user = "other", password = "secret" }
expect(thief, "ProviderOpenCompleted", {}, from(m), clause "USR-05")
thief:provider_close()
expect(thief, "ProviderClosed", {}, from(m))

-- What is over is over.
advance(scaled "16s")
m = mark()
thief:provider_open { password = "secret" }
expect(thief, "ProviderOpenCompleted", {}, from(m), clause "USR-05")
