-- What an application with the control of all devices has acquired is its own at the next CTIManager, too: it is opened again, can be
-- let go, and nobody tells of it as if it were new. What changed while no CTIManager told is told by the one that comes.
local ALL = "Standard CTI Allow Control of All Devices"
local c   = cluster "three-nodes"
c:join_group("ivr", ALL)
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm2", "ccm3" } })
local b   = c:phone "SEP000000000002"

local function is_told(device, change, m, ...)
	expect(ivr, "ProviderDeviceConfigurationChanged", { device = device, change = change }, from(m), ...)
end

local m = mark()
for i = 2, 4 do
	ivr:acquire("SEP00000000000" .. i)
	is_told("SEP00000000000" .. i, "CREATED", m, clause "SUP-02")
end
for _, device in ipairs { "SEP000000000002", "SEP000000000004", "CTIP_6001", "CTIP_6002" } do
	ivr:open(device)
	expect(ivr, "LineInService", { device = device }, from(m), clause "SUP-01")
end

say "The CTIManager fails: the backup restores everything and reports no changes."
m = mark()
c:kill("ccm2", "ctimanager")
expect(ivr, "ProviderInService", { node = "ccm3" }, within "10s", from(m), clause "CTF-02")
for _, device in ipairs { "SEP000000000002", "SEP000000000004", "CTIP_6001", "CTIP_6002" } do
	expect(ivr, sequence { { "LineOutOfService", device = device }, { "LineInService", device = device } }, within "10s", from(m), clause "CTF-03 CTF-10")
end
b:call "6001"
expect(ivr, "NewCall", { device = "SEP000000000002" }, from(m), clause "CTF-10")
b:hangup()
never(ivr, "ProviderDeviceConfigurationChanged", within "500ms", from(m), clause "CTF-10")
never(ivr, "ProviderUserChanged", within "1ms", from(m), clause "CTF-10")
m = mark()
ivr:deacquire "SEP000000000002"
expect(ivr, sequence {
	{ "Response", result = "SUCCESS" },
	{ "ProviderDeviceConfigurationChanged", device = "SEP000000000002", change = "REMOVED" },
	{ "DeviceClosed", device = "SEP000000000002" },
}, from(m), clause "SUP-02 CTF-10")

say "While no CTIManager is running, devices are added and removed, and an acquired device is restricted."
m = mark()
c:kill("ccm3", "ctimanager")
expect(ivr, "ProviderOutOfService", from(m))
c:associate("ivr", "SEP000000000005")
c:dissociate("ivr", "CTIRP_5000")
c:set_device("SEP000000000004", { cti = "restricted" })
c:start("ccm3", "ctimanager")
expect(ivr, "ProviderInService", { node = "ccm3" }, from(m), clause "CTF-02")
is_told("SEP000000000005", "CREATED", m, clause "CTF-10 USR-04")
is_told("CTIRP_5000", "REMOVED", m, clause "CTF-10 USR-04")
is_told("SEP000000000004", "REMOVED", m, clause "CTF-10 SUP-02")
expect(ivr, sequence {
	{ "LineClosed", device = "SEP000000000004", reason = "DEVICE_RESTRICTED" },
	{ "DeviceClosed", device = "SEP000000000004", reason = "DEVICE_RESTRICTED" },
}, from(m), clause "CTF-10 USR-06")
expect(ivr, "LineInService", { device = "CTIP_6001" }, from(m), clause "CTF-03")
never(ivr, "ProviderDeviceConfigurationChanged", { device = "SEP000000000003" }, within "500ms", from(m), clause "CTF-10")

say "In another outage, the user loses control of all devices and one controlled device."
m = mark()
c:kill("ccm3", "ctimanager")
expect(ivr, "ProviderOutOfService", from(m))
c:leave_group("ivr", ALL)
c:dissociate("ivr", "CTIP_6002")
c:start("ccm3", "ctimanager")
expect(ivr, sequence { { "ProviderInService", node = "ccm3" }, { "ProviderUserChanged", capabilities = 0 } }, from(m), clause "CTF-10 GRP-04")
is_told("SEP000000000003", "REMOVED", m, clause "CTF-10 SUP-02")
is_told("CTIP_6002", "REMOVED", m, clause "CTF-10 USR-04")
expect(ivr, "DeviceClosed", { device = "CTIP_6002", reason = "ACCESS_TO_DEVICE_DENIED" }, from(m), clause "CTF-10")
expect(ivr, "LineInService", { device = "CTIP_6001" }, from(m), clause "CTF-03")
never(ivr, "ProviderOutOfService", within "500ms", from(mark()), clause "GRP-04")
