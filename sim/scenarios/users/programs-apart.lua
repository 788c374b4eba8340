-- CTIManager and CallManager of a node are programs of their own: each lives on when the other one dies. An application with a backup
-- CTIManager moves there; one without is told so and returns when its CTIManager does.
local c      = cluster "two-groups"
local a      = c:phone "SEP000000000002" -- 1002, at ccm1
local b      = c:phone "SEP000000000003" -- 1003, at ccm1
local backed = c:app("backed", { user = "ivr", ctimanagers = { "ccm1", "ccm2" } })
local alone  = c:app("alone", { user = "ivr", ctimanagers = { "ccm1" } })
local other  = c:app("other", { user = "ivr", ctimanagers = { "ccm3" } })

local function called(app, m, ...)
	a:call "6001"
	expect(app, "NewCall", { device = "CTIP_6001" }, from(m), ...)
	a:hangup()
	expect(app, "CallClosed", { device = "CTIP_6001" }, from(m))
end

for _, app in ipairs { other, backed, alone } do
	for _, device in ipairs { "CTIP_6001", "CTIP_7001" } do
		app:open(device, { media = app == other and "static" or "watch" })
		expect(app, "LineInService", { device = device }, clause "MGR-05")
	end
end

say "The CallManager fails: its CTIManager keeps running, and devices on other nodes are not affected."
local m = mark()
c:kill("ccm1", "callmanager")
for _, app in ipairs { backed, alone } do
	expect(app, sequence { { "DeviceOutOfService", device = "CTIP_6001" }, { "LineInService", device = "CTIP_6001", node = "ccm2" } },
		from(m), clause "MGR-01 CMF-01")
	never(app, "ProviderOutOfService", within "300ms", from(m), clause "MGR-01 CMF-04")
	never(app, "DeviceOutOfService", { device = "CTIP_7001" }, within "1ms", from(m), clause "MGR-01 CMF-13")
end
c:slow("ccm2:callmanager", "ccm3:ctimanager", "1s") -- so that both CTIManagers know of ccm1 when the port leaves ccm2
c:slow("ccm2:callmanager", "ccm1:ctimanager", "1s")
c:start("ccm1", "callmanager")
for _, app in ipairs { backed, alone, other } do
	expect(app, "LineInService", { device = "CTIP_6001", node = "ccm1" }, from(m), clause "CMF-07")
end
expect(a, "StationRegisterAck", { node = "ccm1" }, from(m), clause "CMF-15")
expect(b, "StationRegisterAck", { node = "ccm1" }, from(m), clause "CMF-15")
c:slow("ccm2:callmanager", "ccm3:ctimanager", "0")
c:slow("ccm2:callmanager", "ccm1:ctimanager", "0")

say "The CTIManager fails: its CallManager keeps running, and applications on other CTIManagers keep their devices."
m = mark()
a:call "1003"
expect(b, "StationCallState", { state = "RingIn" }, from(m))
b:answer()
expect(a, "MediaStreamStarted", from(m))
m = mark()
c:kill("ccm1", "ctimanager")
expect(backed, "ProviderInService", { node = "ccm2" }, within "10s", from(m), clause "MGR-06 CTF-02")
expect(backed, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "10s", from(m), clause "MGR-01 CTF-03")
expect(alone, "ProviderOutOfService", { no_backup = true }, within "5s", from(m), clause "MGR-06")
never(a, "StationCallState", { state = "OnHook" }, within "300ms", from(m), clause "MGR-01 CTF-07")
never(other, "DeviceOutOfService", within "1ms", from(m), clause "MGR-01")
a:hangup()
expect(b, "StationCallState", { state = "OnHook" }, from(m))
called(other, mark(), clause "MGR-01")
called(backed, mark(), clause "MGR-01 CTF-03")

say "The CTIManager restarts: the application without a backup returns to it, and the other stays where it is."
m = mark()
c:start("ccm1", "ctimanager")
expect(alone, "ProviderInService", { node = "ccm1" }, from(m), clause "MGR-06")
never(backed, "ProviderOutOfService", within "1ms", from(m), clause "CTF-05")
