-- An application learns the kind and lines of its devices without opening them. An extended provider is also notified
-- when they change, even if that happens while it has no CTIManager.
local c = cluster "three-nodes"
c:join_group("ivr", "Standard CTI Allow Control of All Devices")
local ivr = c:app("ivr", { ctimanagers = { "ccm3" }, extended = true })
local old = c:app("old", { user = "ivr", ctimanagers = { "ccm2" } })

local first = mark()
old:devices()
expect(old, "Response", {
	["info.1.name"] = "CTIP_6001", ["info.1.kind"] = "PORT", ["info.1.line.1.dn"] = "6001",
	["info.5.kind"] = "ROUTE_POINT", ["info.6.kind"] = "PHONE", ["info.6.model"] = "Cisco 7960",
}, from(first), clause "USR-01 DEV-01")

local function address(app, event, dn, m, ...)
	expect(app, "jtapi.CiscoAddr" .. event .. "Ev", { address = dn }, from(m), ...)
end

say "Devices are acquired, added and removed."
local m = mark()
ivr:acquire "SEP000000000002"
expect(ivr, "Response", { ["info.1.line.1.dn"] = "1002" }, from(m), clause "SUP-02")
address(ivr, "Created", "1002", m, clause "SUP-02")
c:associate("ivr", "SEP000000000003")
c:dissociate("ivr", "CTIP_6004")
address(old, "Created", "1003", m, clause "USR-04")
address(old, "Removed", "6004", m, clause "USR-04")

say "A controlled and an acquired device each get a line."
m = mark()
c:administer "add line SEP000000000001 2 1101"
c:administer "add line SEP000000000002 2 1102"
address(ivr, "Created", "1101", m, clause "USR-04")
address(ivr, "Created", "1102", m, clause "SUP-02")

say "The same changes are made while the CTIManager is down."
m = mark()
c:kill("ccm3", "ctimanager")
c:administer "add line SEP000000000001 3 1201"
c:administer "add line SEP000000000002 3 1202"
c:associate("ivr", "SEP000000000004")
c:set_device("CTIP_6003", { cti = "restricted" })
c:start("ccm3", "ctimanager")
for _, dn in ipairs { "1201", "1202", "1004" } do
	address(ivr, "Created", dn, m, clause "CTF-10")
end
expect(ivr, "ProviderDeviceConfigurationChanged", { device = "CTIP_6003", change = "CHANGED", ["info.restricted"] = true },
	from(m), clause "CTF-10 USR-06")
never(ivr, "jtapi.CiscoAddrCreatedEv", { address = "1101" }, within "300ms", from(m), clause "CTF-10")
never(old, "ProviderDeviceConfigurationChanged", { change = "CHANGED" }, within "1ms", from(first), clause "GRP-09")
