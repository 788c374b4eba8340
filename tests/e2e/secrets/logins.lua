-- Logs in by each route of a scenario, with right and wrong passwords, and then fails.
local c = cluster "lab.lua"
local web = c:app "ccm1:webdialer"
local computed = "Zq7Marked" .. "Computed" .. 1

expect(c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } }), "ProviderInService", within "60s")
local thief = c:app("thief", { user = "ivr", password = "Zq7MarkedGuess", ctimanagers = { "ccm1" } })
expect(thief, "Response", { result = "DIRECTORY_LOGIN_FAILED" }, within "60s")

c:administer("add applicationuser crm --groups 'Standard CTI Enabled' --password " .. computed)
c:administer "add enduser dora --passw=Zq7MarkedShort --digest-password 'Zq7Marked with spaces'"
c:administer "change enduser carl --password-hash $argon2id$v=19$m=8,t=1,p=1$Zq7MarkedBAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
thief:provider_open { user = "crm", password = computed }
expect(thief, "ProviderInService", within "60s")

local anna = c:outside("2001", { nodes = "ccm1" })
expect(anna, "OutsideRegistered", within "60s")
expect_refused(function()
	c:outside("2002", { nodes = "ccm1", transport = "tcp", password = "Zq7MarkedBert" })
end)
c:administer "change enduser anna --digest-password Zq7MarkedChanged"
expect(c, "DeviceUnregistered", { DeviceName = "SEP000000002001" }, within "60s")

web:profile("ada", "Zq7MarkedWeb")
expect(web, "WebdialerAnswer", { code = 2 }, within "60s")

say("The password is " .. computed)
assert(false, "it was " .. computed)
