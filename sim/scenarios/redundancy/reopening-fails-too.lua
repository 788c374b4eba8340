-- While an application opens its devices again through the next CTIManager of its list something else fails, at a given signal of just
-- that. Each case is a section. The calls that it has go on through all of them; in the end it has its devices and lines, a snapshot of
-- the calls, and controls them.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4", "ccm5" },
	groups = { devices = { "ccm4", "ccm5" } },
	pools = { devices = "devices" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	ports = { { "CTIP_6001", dn = "6001" } },
	route_points = { { "CTIRP_5000", dn = "5000" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001", "CTIRP_5000", "SEP000000000001" } } },
	parameters = { ["CTIManager Start Time"] = 2 }, -- one case needs it back within a heartbeat interval
}
]], { races = true }) -- how far each device has come when the second fault strikes
local ivr    = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2", "ccm3" }, heartbeat = "5s" })
local states = { CTIP_6001 = "CONNECTED", CTIRP_5000 = "ONHOLD", SEP000000000001 = "CONNECTED" }
local primary = "ccm1:ctimanager"

local m = mark()
for device in pairs(states) do
	ivr:open(device)
	expect(ivr, "LineInService", { device = device, node = "ccm4" }, within "5s", from(m))
end
for i, device in ipairs { "CTIP_6001", "CTIRP_5000" } do
	local party = c:phone("SEP00000000000" .. i)
	ivr:call(device, "100" .. i)
	expect(party, "StationCallState", { state = "RingIn" }, within "3s", from(m))
	party:answer()
	expect(party, "MediaStreamStarted", within "3s", from(m))
end
ivr:hold "CTIRP_5000"
expect(ivr, "CallStateChanged", { device = "CTIRP_5000", state = "ONHOLD" }, within "3s", from(m))

-- All is there, through that CTIManager, and can be controlled.
local function has_all(m, node)
	for device, state in pairs(states) do
		expect(ivr, sequence {
			{ "DeviceOutOfService", device = device, cause = "CTIMANAGER_FAILURE" },
			{ "ProviderInService", node = node },
			{ "LineInService", device = device, node = "ccm4" },
			{ "ExistingCall", device = device, state = state },
			{ "ExistingCallCompleted", device = device },
		}, from(m), clause "CTF-02 CTF-03 CTF-07 CTF-09")
	end
	never(ivr, "DeviceClosed", within "10ms", from(m), clause "CTF-10")
	m = mark()
	ivr:hold "CTIP_6001"
	expect(ivr, "CallStateChanged", { device = "CTIP_6001", state = "ONHOLD" }, within "3s", from(m), clause "CTF-09")
	ivr:retrieve "CTIP_6001"
	expect(ivr, "CallStateChanged", { device = "CTIP_6001", state = "CONNECTED" }, within "3s", from(m), clause "CTF-09")
end

-- Until it knows the CallManager where the devices are: else it would take them to the other one, and home again.
local function starts(node)
	local m = mark()
	c:start(node, "ctimanager")
	expect(c, "SDLLinkISV", { NodeID = node, LocalApplicationId = "200", RemoteNodeID = "4" }, within "5s", from(m))
end

-- The primary is the first that is asked. Which signal it meets, and what strikes there; then the other one is left. frozen,
-- lives: what the primary is afterwards, if not down.
local cases = {
	{ "the next CTIManager fails during the login",         "ProviderOpen", "kill " .. primary },
	{ "the next CTIManager fails after the login",          "ProviderOpenCompleted", "kill " .. primary, { moment = "after_sent" } },
	{ "the next CTIManager fails at the first device",      "DeviceOpen",   "kill " .. primary },
	{ "the next CTIManager fails after reporting a call",   "ExistingCall", "kill " .. primary, { moment = "after_sent" } },
	{ "the failed CTIManager returns, then the next fails", "DeviceOpen",   "freeze " .. primary, back = true },
	{ "the next CTIManager shuts down as it opens a line",  "LineOpen",     "term " .. primary },
	{ "the next CTIManager freezes at the last device",     "DeviceOpen",   "freeze " .. primary, { nth = 3 }, frozen = true },
	{ "the next CTIManager restarts as it opens a device",  "DeviceOpen",   "restart " .. primary, lives = true },
}
local here, other = "ccm2", "ccm3"
m = mark()
c:kill(primary)
has_all(m, here)
starts "ccm1"
for _, case in ipairs(cases) do
	local title, signal, strike, where = table.unpack(case)
	say(title)
	m = mark()
	c:at(primary, signal, strike, where or {})
	c:kill(here, "ctimanager")
	if case.back then
		expect(ivr, "ProviderInService", { node = "ccm1" }, within "5s", from(m))
		starts(here)
		settle "10s" -- until it has frozen
		c:kill(primary)
	end
	has_all(m, case.back and here or other)

	if case.frozen then
		c:thaw(primary)
	elseif not case.lives then
		starts "ccm1"
	end
	if not case.back then
		starts(here)
		here, other = other, here
	end
end
