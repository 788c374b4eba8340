-- An application has two providers with one certificate. After a failure only one of them returns.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = { { "A", pool = "p", dn = "1001" } },
	users = { ivr = { application = true, password = "secret", groups = { "Standard CTI Enabled" } } },
	parameters = { ["CTIManager Start Time"] = 0, ["Provider Open Time"] = 0 },
}
]]
c:kill "ccm1:ctimanager"
local ivr = c:app("ivr", { user = "ivr", key = "ivr", ctimanagers = { "ccm1" }, wait = false })
advance "1s"

say "The second provider opens while the first waits for its next attempt."
c:start("ccm1:ctimanager", { no_wait = true })
advance "5s"
local m = mark()
ivr:provider_open()
expect(ivr, "ProviderInService", from(m))

say "The first provider takes the certificate, and the second keeps trying."
advance "1s"
m = mark()
c:kill "ccm1:ctimanager"
c:start("ccm1:ctimanager", { no_wait = true })
expect(ivr, "ProviderInService", within "1m", from(m), clause "GRP-06")
expect(c, "CtiProviderOpenFailure", { LoginUserId = "ivr" }, within "1m", from(m), clause "GRP-06")
m = mark()
never(ivr, "ProviderInService", within "2m", from(m), clause "GRP-06")
c:rest { prove = true }
