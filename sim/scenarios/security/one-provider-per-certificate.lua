-- A CTIManager accepts one encrypted connection for each user and instance ID.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	users = { ivr = { application = true, password = "secret", groups = { "Standard CTI Enabled" } } },
}
]]

local function login(name, instance, key, result)
	local app = c:app(name, { user = "ivr", instance = instance, key = key, ctimanagers = { "ccm1", "ccm2" } })
	expect(app, "Response", { result = result }, clause "GRP-06")
	return app
end

local function opens(app)
	local m = mark()
	app:provider_open()
	expect(app, "ProviderInService", { node = "ccm1" }, from(m), clause "GRP-06")
end

say "Only the second use of a certificate is refused."
local first = login("first", "1", "ivr", "SUCCESS")
local second = login("second", "1", "ivr", "PROVIDER_ALREADY_OPEN")
login("another", "2", "ivr", "SUCCESS")
login("unencrypted", "1", nil, "SUCCESS")

say "The certificate is free when its provider has closed, or its application has died."
first:provider_close()
expect(first, "ProviderClosed")
opens(second)
c:kill "app:second"
expect(c, "ApplicationConnectionDropped")
opens(first)

say "A provider that fails over keeps trying while the backup has a connection with its certificate."
local holder = c:app("holder", { user = "ivr", instance = "1", key = "ivr", ctimanagers = { "ccm2" } })
expect(holder, "ProviderInService")
local m = mark()
c:kill("ccm1", "ctimanager")
expect(c, "CtiProviderOpenFailure", { LoginUserId = "ivr" }, within "10s", from(m), clause "GRP-06")
holder:provider_close()
expect(first, "ProviderInService", { node = "ccm2" }, within "1m", from(m), clause "GRP-06 CTF-03")
