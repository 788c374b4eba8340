-- With a window of 1, all devices but the first are in a backlog. CTIP_6005 shares its line with a phone.
strict(false) -- the scenarios provoke refusals, and each uses only some of the helpers
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = { three = { "ccm1", "ccm2", "ccm3" }, far = { "ccm4" } },
	pools = { three = "three", far = "far" },
	phones = { { "SEP000000000001", dn = "1001", pool = "far" }, { "SEP000000000002", dn = "6005", pool = "far" } },
	ports = { { "CTIP_6001", count = 5, dn = "6001", pool = "three" } },
	parameters = { ["Maximum Outstanding Opens Per CallManager"] = 1 },
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } } },
}
]])
local ivr    = c:app("ivr", { user = "ivr", ctimanagers = { "ccm4", "ccm3" } })
local caller = c:phone "SEP000000000001"
local ports  = { "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004", "CTIP_6005" }
local first, second, cti = "ccm1:callmanager", "ccm2:callmanager", "ccm4:ctimanager"

for _, device in ipairs(ports) do
	ivr:open(device, { auto_accept = true })
	expect(ivr, "LineInService", { device = device, node = "ccm1" }, within "5s")
end

local function arrives(m, device, node)
	expect(ivr, sequence { { "LineOutOfService", device = device }, { "DeviceOutOfService", device = device },
	                       { "DeviceInService", device = device, node = node }, { "LineInService", device = device, node = node },
	                       { "ExistingCallCompleted", device = device } }, within "30s", from(m), clause "CMF-04 CMF-06")
end

local function all_arrive(m, node)
	for _, device in ipairs(ports) do
		arrives(m, device, node)
	end
end

-- Calls the number, expects the call to reach that state, and hangs up.
local function call_gets(dn, state)
	local m = mark()
	caller:call(dn)
	expect(ivr, "NewCall", { dn = dn }, within "5s", from(m))
	advance "500ms"
	assert((seen(ivr, "CallStateChanged", { dn = dn, state = "ACCEPTED" }, from(m)) > 0) == (state == "ACCEPTED"))
	caller:hangup()
	expect(ivr, "CallClosed", { dn = dn }, within "5s", from(m))
end

-- Starts a failover, and leaves the request for CTIP_6003 unanswered until ccm2 is thawed.
local function hold_third()
	local m = mark()
	c:at(cti, "CtiDeviceOpenDeviceReq", "freeze " .. second, { nth = 3, moment = "before_sent" })
	c:kill(first)
	expect(ivr, "LineInService", { device = "CTIP_6002", node = "ccm2" }, within "5s", from(m))
	advance "50ms"
	assert(seen(ivr, "DeviceInService", { device = "CTIP_6003" }, from(m)) == 0)
	return m
end
