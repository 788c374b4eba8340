-- Going home: who is never idle stays, what comes on the way is treated as if the device were registered nowhere, and a home that
-- dies at that very moment is left for the best member again.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { two = { "ccm1", "ccm2" } },
	pools = { two = "two" },
	phones = { { "SEP000000000001", count = 4, dn = "1001" } },
	ports = { { "CTIP_6001", count = 3, dn = "6001" } },
	route_points = { { "CTIRP_5000", dn = "5000" }, { "CTIRP_5001", dn = "5001", cfna = "1004" } },
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" }, devices = {} } },
}
]], { races = true }) -- how far each device has come when its home fails
local anna, bert, cfna = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000004"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })
local home, cti = "ccm1:callmanager", "ccm3:ctimanager"

local function in_service(m, device, node, why)
	return expect(ivr, "LineInService", { device = device, node = node }, within "15s", from(m), clause(why))
end
local function rehomes(m, device)
	return expect(ivr, sequence { { "DeviceOutOfService", device = device, cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
	                              { "DeviceInService", device = device, node = "ccm1" } }, from(m), clause "CMF-07")
end
local function phones_home(m)
	for _, p in ipairs { anna, bert, cfna } do
		expect(p, "StationRegisterAck", { node = "ccm1" }, from(m), clause "CMF-15")
	end
	settle "10s"
end

local m = mark()
ivr:open "CTIRP_5000"
ivr:open "CTIRP_5001"
ivr:open "CTIP_6001"
for _, device in ipairs { "CTIRP_5000", "CTIRP_5001", "CTIP_6001" } do
	in_service(m, device, "ccm1", "CMF-01")
end

say "A route point that is never idle never rehomes."
m = mark()
c:kill(home)
in_service(m, "CTIRP_5000", "ccm2", "CMF-01")
for _, p in ipairs { anna, bert } do
	expect(p, "StationRegisterAck", { node = "ccm2" }, from(m), clause "CMF-02")
end
settle "10s"
anna:call "5000"
expect(ivr, "NewCall", { device = "CTIRP_5000", calling = "1001" }, from(m))
ivr:answer "CTIRP_5000"
local back = mark()
c:start(home)
rehomes(back, "CTIP_6001")
rehomes(back, "CTIRP_5001")
for _, turn in ipairs { { bert, anna, "1002" }, { anna, bert, "1001" }, { bert, anna, "1002" } } do
	local new, old = turn[1], turn[2]
	local m = mark()
	new:call "5000"
	expect(ivr, "NewCall", { device = "CTIRP_5000", calling = turn[3] }, from(m), clause "CMF-09")
	ivr:answer "CTIRP_5000"
	expect(new, "StationCallState", { state = "Connected" }, from(m), clause "CMF-09")
	old:hangup()
	expect(ivr, "CallClosed", { device = "CTIRP_5000" }, from(m))
	old:wait_for_node "ccm1" -- it cannot dial while it moves
end
never(ivr, "DeviceOutOfService", { device = "CTIRP_5000" }, within "100ms", from(back), clause "CMF-09")
m = mark()
bert:hangup()
rehomes(m, "CTIRP_5000")
phones_home(back)

say "A call that arrives during rehoming either goes to CFNA or is offered once."
m = mark()
c:kill(home)
for _, device in ipairs { "CTIRP_5000", "CTIRP_5001", "CTIP_6001" } do
	in_service(m, device, "ccm2", "CMF-01")
end
for _, p in ipairs { anna, cfna } do
	expect(p, "StationRegisterAck", { node = "ccm2" }, from(m), clause "CMF-02")
end
m = mark()
c:at(cti, "CtiDeviceUnregisterNotify", "freeze " .. cti, { nth = 3, moment = "after_handled" })
c:start(home, { no_wait = true })
expect(c, "DeviceUnregistered", { DeviceName = "CTIRP_5001" }, from(m))
advance "300ms"
anna:call "5001"
advance "300ms"
c:thaw(cti)
in_service(m, "CTIRP_5001", "ccm1", "CMF-07")
in_service(m, "CTIRP_5000", "ccm1", "CMF-07")
in_service(m, "CTIP_6001", "ccm1", "CMF-07")
eventually(function()
	return seen(cfna, "StationCallState", { state = "RingIn" }, from(m)) +
		seen(ivr, "NewCall", { device = "CTIRP_5001" }, from(m)) == 1
end, clause "CMF-16 APF-04")
anna:hangup()
phones_home(m)

say "The primary fails while devices are rehoming to it: they move to the best remaining CallManager."
local function leave_home()
	local m = mark()
	c:kill(home)
	for _, device in ipairs { "CTIRP_5000", "CTIRP_5001", "CTIP_6001" } do
		in_service(m, device, "ccm2", "CMF-01")
	end
	return mark()
end
m = leave_home()
c:at(cti, "CtiDeviceOpenDeviceReq", "kill " .. home, { moment = "before_sent" })
c:start(home)
expect(ivr, "DeviceOutOfService", { cause = "REHOME_TO_HIGHER_PRIORITY_CM" }, from(m), clause "CMF-16")
for _, device in ipairs { "CTIRP_5000", "CTIRP_5001", "CTIP_6001" } do
	eventually(function()
		return seen(ivr, "DeviceInService", { device = device, node = "ccm2" }, from(m)) ==
			seen(ivr, "DeviceOutOfService", { device = device }, from(m))
	end, clause "CMF-16")
end
never(ivr, "DeviceOutOfService", { cause = "REHOMING_FAILURE" }, within "50ms", from(m), clause "CMF-16")

say "Their previous CallManager fails too, so none is left."
m = mark()
c:at(cti, "CtiDeviceOpenDeviceReq", "kill " .. home, { moment = "before_sent" })
c:at(cti, "CtiDeviceOpenDeviceReq", "kill ccm2:callmanager", { moment = "before_sent" })
c:start(home)
expect(ivr, sequence { { "DeviceOutOfService", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
                       { "DeviceOutOfService", cause = "NOCALLMANAGER_AVAILABLE" } }, from(m), clause "CMF-05 CMF-16")

say "A device that the user loses control of during the outage is closed, and is not retried until it is opened again."
m = mark()
c:set_device("CTIP_6001", { cti = "restricted" })
c:start(home)
in_service(m, "CTIRP_5000", "ccm1", "CMF-10")
expect(ivr, sequence { { "LineClosed",   device = "CTIP_6001" },
                       { "DeviceClosed", device = "CTIP_6001" } }, from(m), clause "USR-06")
c:set_device("CTIP_6001", { cti = "allowed" })
m = mark()
c:start "ccm2:callmanager"
never(ivr, "DeviceInService", { device = "CTIP_6001" }, within "500ms", from(m), clause "USR-06")
ivr:open "CTIP_6001"
in_service(m, "CTIP_6001", "ccm1", "USR-06")
