-- An administrator resets and restarts devices and lines: each registers anew as soon as no call is on it, and applications see it go
-- and come. A phone that is reset starts anew before; one that is restarted does not. Either way it takes what was changed meanwhile.
local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })
local b   = c:phone "SEP000000000002"
local PHONE, PORT, POINT = "SEP000000000001", "CTIP_6001", "CTIRP_5000"
local lines = { [PHONE] = "1001", [PORT] = "6001", [POINT] = "5000" }

local function comes_back(device, m, node)
	expect(ivr, sequence {
		{ "LineOutOfService", device = device, dn = lines[device], cause = "DEVICE_UNREGISTERED" },
		{ "DeviceOutOfService", device = device, cause = "DEVICE_UNREGISTERED" },
		{ "DeviceInService", device = device, node = node or "ccm1" },
		{ "LineInService", device = device, dn = lines[device] },
	}, from(m), clause "CMF-06")
end

for _, device in ipairs { POINT, PORT, PHONE } do
	ivr:open(device)
	expect(ivr, "LineInService", { device = device })
end

say "An idle device resets immediately, with one alarm for the request and one for its completion. Other devices are not affected."
for verb, words in pairs { reset = { "DeviceResetInitiated", "callManagerReset" }, restart = { "DeviceRestartInitiated", "callManagerRestart" } } do
	for _, device in ipairs { POINT, PORT, PHONE } do
		local m = mark()
		if device == PORT then
			c:reset { line = lines[device], restart = verb == "restart" }
		else
			c:reset(device, { restart = verb == "restart" })
		end
		expect(c, words[1], { DeviceName = device }, from(m))
		local gone = expect(c, "DeviceUnregistered", { DeviceName = device, Reason = words[2] }, from(m))
		if device == PHONE and verb == "reset" then
			never(ivr, "DeviceInService", { device = PHONE }, within(scaled "45s"), after(gone), clause "CMF-06")
		end
		comes_back(device, m)
		for other in pairs(lines) do
			if other ~= device then
				never(ivr, "DeviceOutOfService", { device = other }, within "1ms", from(m), clause "CMF-13")
			end
		end
	end
end

say "A device with a call resets when the call ends."
for _, device in ipairs { PORT, PHONE } do
	local m = mark()
	b:call(lines[device])
	expect(ivr, "NewCall", { device = device }, from(m))
	ivr:answer(device)
	expect(b, "StationCallState", { state = "Connected" }, from(m))
	if device == PORT then
		c:reset(device)
	else
		c:reset { line = lines[device], restart = true }
	end
	never(ivr, "DeviceOutOfService", { device = device }, within "1s", from(m), clause "CMF-06")
	local over = mark()
	b:hangup()
	expect(ivr, "CallClosed", { device = device }, from(over))
	comes_back(device, over)
end

say "A change to the group's order takes effect at the reset."
local m = mark()
c:set_group("devices", "ccm2,ccm1")
never(ivr, "DeviceOutOfService", within "500ms", from(m), clause "USR-07")
for _, device in ipairs { POINT, PORT, PHONE } do
	m = mark()
	c:reset(device, { restart = true })
	comes_back(device, m, "ccm2")
	expect(ivr, "DeviceInService", { device = device, node = "ccm2" }, from(m), clause "USR-07")
end

say "A pool or a CallManager group resets all of its devices."
for _, which in ipairs { { pool = "devices", restart = true }, { group = "devices", restart = true } } do
	m = mark()
	c:reset(which)
	for _, device in ipairs { POINT, PORT, PHONE } do
		comes_back(device, m, "ccm2")
	end
end
