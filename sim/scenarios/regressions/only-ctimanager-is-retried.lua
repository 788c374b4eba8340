-- An application with one CTIManager retries it, reopens its devices when it is back, and learns what changed meanwhile.
local c = cluster "three-nodes"
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService")

local m = mark()
c:term "ccm3:ctimanager"
expect(ivr, "ProviderOutOfService", { no_backup = true }, within "5s", from(m), clause "MGR-06")
c:administer "add controlled ivr SEP000000000002"
c:start "ccm3:ctimanager"
expect(ivr, sequence {
	{ "ProviderInService", node = "ccm3" },
	{ "LineInService", device = "CTIP_6001" },
}, from(m), clause "MGR-06")
expect(ivr, "ProviderDeviceConfigurationChanged", { device = "SEP000000000002" }, from(m), clause "CTF-10")

c:phone("SEP000000000003"):call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, clause "MGR-06")
