-- The CTIManager of an application fails in every way. What the application is told is always the same, in the order of the field:
-- the end of observation of its calls, lines and devices out of service (1007), its provider; then the provider at the next
-- CTIManager of its list, devices, lines and a snapshot. The calls go on.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm3" } },
	pools = { devices = "devices" },
	phones = { { "SEP000000000001", count = 4, dn = "1001" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001" } },
	route_points = { { "CTIRP_5000", dn = "5000", cfna = "1003", cfof = "1004", ring = 60 } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001", "CTIP_6002", "CTIRP_5000", "SEP000000000001", "SEP000000000002" } } },
}
]])
local anna = c:phone "SEP000000000001"
local bert = c:phone "SEP000000000002"
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2" }, heartbeat = "5s" })
local all  = { "CTIP_6001", "CTIP_6002", "CTIRP_5000", "SEP000000000001" }

local m = mark()
for _, device in ipairs(all) do
	ivr:open(device)
end
for _, device in ipairs(all) do
	expect(ivr, "LineInService", { device = device }, within "5s", from(m))
end

-- Where the application is, and where it goes next.
local here, there = "ccm1", "ccm2"
local ways = {
	{ "killed", function(n) c:kill(n, "ctimanager") end, function(n) c:start(n, "ctimanager") end },
	{ "shut down gracefully", function(n) c:term(n, "ctimanager") end, function(n) c:start(n, "ctimanager") end },
	{ "killed and restarted immediately", function(n) c:restart(n, "ctimanager") end },
	{ "killed when it receives a request", function(n)
		c:crash_at(n .. ":ctimanager", "CallHold")
		ivr:hold "CTIP_6001"
	end, function(n) c:start(n, "ctimanager") end },
	{ "frozen", function(n) c:freeze(n, "ctimanager") end, function(n) c:thaw(n, "ctimanager") end },
	{ "disconnected from the application", function(n) c:drop_link("app:ivr", n .. ":ctimanager") end, ends = true },
	{ "cut off", function(n) c:cut("app:ivr", n .. ":ctimanager") end, function(n) c:heal("app:ivr", n .. ":ctimanager") end,
	  ends = true },
	{ "cut off in one direction", function(n) c:cut(n .. ":ctimanager", "app:ivr", { one_way = true }) end,
	  function(n) c:heal("app:ivr", n .. ":ctimanager") end,
	  ends = true },
}

for _, way in ipairs(ways) do
	say("The CTIManager is " .. way[1])
	settle "10s"
	local m = mark()
	anna:call "6001"
	expect(ivr, "NewCall", { device = "CTIP_6001" }, within "3s", from(m))
	ivr:answer "CTIP_6001"
	expect(anna, "MediaStreamStarted", within "3s", from(m))
	bert:call "5000"
	expect(ivr, "NewCall", { device = "CTIRP_5000" }, within "3s", from(m))
	ivr:accept "CTIRP_5000"
	expect(bert, "StationCallState", { state = "RingOut" }, within "3s", from(m))

	m = mark()
	way[2](here)
	for _, device in ipairs { "CTIP_6001", "CTIRP_5000", "SEP000000000001" } do
		expect(ivr, sequence {
			{ "CallObservationEnded", device = device },
			{ "LineOutOfService",     device = device, cause = "CTIMANAGER_FAILURE" },
			{ "DeviceOutOfService",   device = device, cause = "CTIMANAGER_FAILURE" },
			{ "ProviderOutOfService" },
			{ "ProviderInService",    node = there },
			{ "DeviceInService",      device = device, node = "ccm3" },
			{ "LineInService",        device = device, node = "ccm3" },
		}, within(scaled "45s"), from(m), clause "CTF-01 CTF-02 CTF-03")
		if not way.ends then
			expect(ivr, sequence {
				{ "LineInService", device = device },
				{ "ExistingCall",  device = device, state = device == "CTIRP_5000" and "ACCEPTED" or "CONNECTED" },
				{ "ExistingCallCompleted" },
			}, within "5s", from(m), clause "CTF-03")
		end
	end
	expect(ivr, sequence {
		{ "LineOutOfService",   device = "CTIP_6002", cause = "CTIMANAGER_FAILURE" },
		{ "DeviceOutOfService", device = "CTIP_6002", cause = "CTIMANAGER_FAILURE" },
		{ "ProviderOutOfService" },
		{ "DeviceInService",    device = "CTIP_6002" },
		{ "LineInService",      device = "CTIP_6002" },
	}, within "5s", from(m), clause "CTF-01 CTF-03")
	if way.ends then
		-- For a CTIManager that lives the application has failed.
		expect(anna, "StationCallState", { state = "OnHook" }, within(scaled "15s"), from(m), clause "APF-03")
		expect(c:phone "SEP000000000004", "StationCallState", { state = "RingIn" }, within(scaled "15s"), from(m), clause "APF-03")
	else
		never(anna, "MediaStreamStopped", within "100ms", from(m), clause "CTF-07")
		never(bert, "StationCallState", { state = "OnHook" }, within "50ms", from(m), clause "CTF-09")
		ivr:hold "CTIP_6001"
		expect(ivr, "CallStateChanged", { device = "CTIP_6001", state = "ONHOLD" }, within "3s", from(m), clause "CTF-09")
		ivr:answer "CTIRP_5000"
		expect(bert, "StationCallState", { state = "Connected" }, within "3s", from(m), clause "CTF-09")
	end
	m = mark()
	if way[3] then
		way[3](here)
	end
	never(ivr, "ProviderOutOfService", within "300ms", from(m), clause "CTF-05")
	if not way.ends then
		anna:hangup()
	end
	bert:hangup()
	for _, device in ipairs(way.ends and {} or { "CTIP_6001", "CTIRP_5000" }) do
		expect(ivr, "CallClosed", { device = device }, within "3s", from(m))
	end
	here, there = there, here
end

say "A device that the user may no longer open is closed, and a device that was added meanwhile is announced."
m = mark()
c:at("app:ivr", "ProviderOutOfService", "freeze app:ivr", { moment = "after_handled" })
c:kill(here, "ctimanager")
expect(ivr, "ProviderOutOfService", within "5s", from(m))
settle "10s" -- it is frozen now
c:dissociate("ivr", "CTIP_6002")
c:associate("ivr", "SEP000000000003")
c:thaw "app:ivr"
expect(ivr, "DeviceClosed", { device = "CTIP_6002" }, within "10s", from(m), clause "CTF-10")
expect(ivr, "ProviderDeviceConfigurationChanged", { device = "SEP000000000003" }, within "10s", from(m), clause "CTF-10")
expect(ivr, "LineInService", { device = "CTIP_6001" }, within "10s", from(m), clause "CTF-10")
c:start(here, "ctimanager")

say "All CTIManagers fail: the application cycles through its list until one is back."
here, there = there, here
m = mark()
bert:call "5000"
expect(ivr, "NewCall", { device = "CTIRP_5000" }, within "3s", from(m))
ivr:accept "CTIRP_5000"
expect(bert, "StationCallState", { state = "RingOut" }, within "3s", from(m))
m = mark()
c:kill(there, "ctimanager")
c:kill(here, "ctimanager")
expect(ivr, "ProviderOutOfService", within "5s", from(m), clause "CTF-01")
never(ivr, "ProviderInService", within(scaled "5s"), from(m), clause "CTF-02")
c:start(here, "ctimanager", { no_wait = true })
expect(ivr, "ProviderInService", { node = here }, from(m), clause "CTF-02")
expect(ivr, "LineInService", { device = "CTIRP_5000" }, within "10s", from(m), clause "CTF-03")
c:start(there, "ctimanager")
