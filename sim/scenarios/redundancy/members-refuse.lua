-- Members of a group that are in service and refuse, for they have as many devices as they may: the next one is asked. When all have
-- refused, lines and device are closed and the application is told why; nobody tries again until it opens them anew.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = { all = { "ccm1", "ccm2", "ccm3" }, g1 = { "ccm1" }, g2 = { "ccm2" }, g3 = { "ccm3" }, far = { "ccm4" } },
	pools = { all = "all", g1 = "g1", g2 = "g2", g3 = "g3", far = "far" },
	phones = { { "SEP000000000001", count = 2, dn = "1001", pool = "far" } },
	ports = { { "CTIP_6001", dn = "6001", pool = "all" }, { "CTIP_7011", count = 3, dn = "7011", pool = "g1" },
		{ "CTIP_7021", count = 3, dn = "7021", pool = "g2" }, { "CTIP_7031", count = 3, dn = "7031", pool = "g3" } },
	route_points = { { "CTIRP_5000", dn = "5000", pool = "all" } },
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" }, devices = {} } },
	parameters = { ["Maximum Number of Registered Devices"] = 3 },
}
]])
local ivr     = c:app("ivr", { user = "ivr", ctimanagers = { "ccm4" } })
local guest   = c:app("guest", { user = "ivr", ctimanagers = { "ccm4" } }) -- takes the places that are left
local devices = { CTIP_6001 = "1001", CTIRP_5000 = "1002" } -- and whom they call

local function is_full(m, node)
	for i = 1, 3 do
		expect(guest, "LineInService", { device = "CTIP_70" .. node .. i, node = "ccm" .. node }, from(m))
	end
end
local function fill(node)
	local m = mark()
	for i = 1, 3 do
		guest:open("CTIP_70" .. node .. i)
	end
	is_full(m, node)
end
-- There is room for the two; the third one tells when the node is back.
local function make_room(node)
	local m = mark()
	for i = 1, 2 do
		guest:close("CTIP_70" .. node .. i)
		expect(c, "DeviceUnregistered", { DeviceName = "CTIP_70" .. node .. i }, from(m))
	end
end
local function arrive(m, node, cause)
	for device in pairs(devices) do
		expect(ivr, sequence { { "LineOutOfService",   device = device, cause = cause },
		                       { "DeviceOutOfService", device = device, cause = cause },
		                       { "DeviceInService",    device = device, node = node },
		                       { "LineInService",      device = device, node = node } }, from(m), clause "CMF-11 CMF-06")
		never(ivr, "DeviceClosed", { device = device }, within "10ms", from(m), clause "CMF-11")
	end
end
local function open(node)
	local m = mark()
	for device in pairs(devices) do
		ivr:open(device)
		expect(ivr, "LineInService", { device = device, node = node }, from(m), clause "CMF-11")
	end
end
-- A call of each keeps them from home until there is no place any more.
local function home_is_full_again()
	local m = mark()
	for device, number in pairs(devices) do
		ivr:call(device, number)
		expect(ivr, "CallStateChanged", { device = device, state = "RINGBACK" }, from(m))
	end
	c:restart "ccm1:callmanager"
	is_full(m, 1)
end

say "The devices are opened: two CallManagers reject them, and the third accepts them."
fill(1)
fill(2)
local m = mark()
open "ccm3"
expect(c, "NumDevRegExceeded", { NodeID = "ccm1" }, within "1s", from(m), clause "CMF-11")

say "Their CallManager fails: the best remaining one rejects them, and the next accepts them."
make_room(2)
m = mark()
c:kill "ccm3:callmanager"
arrive(m, "ccm2", "CALLMANAGER_FAILURE")
c:start "ccm3:callmanager"

say "The devices try to rehome: the CallManager rejects them, and they move back."
home_is_full_again()
m = mark()
for device in pairs(devices) do
	ivr:drop(device)
end
arrive(m, "ccm2", "REHOME_TO_HIGHER_PRIORITY_CM")

local function closed(m, device, ...)
	local seen = {}
	for _, cause in ipairs { ... } do
		table.insert(seen, { "LineOutOfService",   device = device, cause = cause })
		table.insert(seen, { "DeviceOutOfService", device = device, cause = cause })
	end
	table.insert(seen, { "LineClosed",   device = device, reason = "RESOURCE_NOT_AVAILABLE" })
	table.insert(seen, { "DeviceClosed", device = device, reason = "RESOURCE_NOT_AVAILABLE" })
	expect(ivr, sequence(seen), from(m), clause "CMF-11 CMF-16")
end
local function nobody_tries_again()
	local m = mark()
	c:start "ccm2:callmanager"
	expect(guest, "LineInService", { device = "CTIP_7023", node = "ccm2" }, from(m))
	never(ivr, "DeviceInService", within "200ms", from(m), clause "CMF-11")
	open "ccm2"
end

say "The port is rejected while rehoming, and its previous CallManager has failed with the route point still on it."
fill(3)
home_is_full_again()
m = mark()
c:at("ccm4:ctimanager", "CtiDeviceUnregisterNotify", "kill ccm2:callmanager")
ivr:drop "CTIP_6001"
closed(m, "CTIP_6001", "REHOME_TO_HIGHER_PRIORITY_CM", "REHOMING_FAILURE")
closed(m, "CTIRP_5000", "CALLMANAGER_FAILURE")
nobody_tries_again()

say "Their CallManager fails, and all others reject them."
m = mark()
c:kill "ccm2:callmanager"
for device in pairs(devices) do
	closed(m, device, "CALLMANAGER_FAILURE")
end
nobody_tries_again()
