-- The CallManager of many devices fails in every way that is noticed at once: phones, ports and route points of groups of one,
-- two and three members, with and without calls. Each way is a section; at the end of each all is as at its beginning.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = { one = { "ccm1" }, two = { "ccm1", "ccm2" }, three = { "ccm1", "ccm2", "ccm3" }, far = { "ccm4" } },
	pools = { one = "one", two = "two", three = "three", far = "far" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "one" },
		{ "SEP000000000002", dn = "1002", pool = "two" },
		{ "SEP000000000003", dn = "1003", pool = "three" },
		{ "SEP000000000008", count = 2, dn = "1008", pool = "far" },
	},
	ports = {
		{ "CTIP_6001", dn = "6001", pool = "one" },
		{ "CTIP_6002", dn = "6002", pool = "two" },
		{ "CTIP_6003", dn = "6003", pool = "three" },
		{ "CTIP_6010", count = 12, dn = "6010", pool = "three" },
		{ "CTIP_6009", dn = "6009", pool = "far" },
	},
	route_points = {
		{ "CTIRP_5001", dn = "5001", pool = "one" },
		{ "CTIRP_5002", dn = "5002", pool = "two" },
		{ "CTIRP_5003", dn = "5003", pool = "three" },
	},
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" }, devices = {} } },
}
]])
local near = c:phone "SEP000000000008"
local talk = c:phone "SEP000000000009"
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm4" } })

local alone  = { "CTIP_6001", "CTIRP_5001" }
local others = { "CTIP_6002", "CTIP_6003", "CTIRP_5002", "CTIRP_5003" }
for i = 10, 21 do
	table.insert(others, "CTIP_60" .. i)
end
local phones = { "SEP000000000002", "SEP000000000003" }

local function each(lists, action)
	for _, list in ipairs(lists) do
		for _, device in ipairs(list) do
			action(device)
		end
	end
end

local m = mark()
each({ alone, others, phones, { "SEP000000000001", "SEP000000000009", "CTIP_6009" } }, function(device) ivr:open(device) end)
each({ alone, others, phones, { "SEP000000000001" } }, function(device)
	expect(ivr, "LineInService", { device = device, node = "ccm1" }, from(m), clause "CMF-01")
end)

-- Which sections have calls: one connected at a port, one accepted at a route point.
local function begin_calls()
	settle "10s" -- all nodes know now where everybody is
	local m = mark()
	talk:call "6003"
	expect(ivr, "NewCall", { device = "CTIP_6003" }, from(m))
	ivr:answer "CTIP_6003"
	expect(talk, "MediaStreamStarted", from(m))
	near:call "5003"
	expect(ivr, "NewCall", { device = "CTIRP_5003" }, from(m))
	ivr:accept "CTIRP_5003"
	expect(near, "StationCallState", { state = "RingOut" }, from(m))
end

local function calls_end(m)
	for _, device in ipairs { "CTIP_6003", "CTIRP_5003" } do
		expect(ivr, sequence { { "CallClosed",         device = device, cause = "CALLMANAGER_FAILURE" },
		                       { "LineOutOfService",   device = device },
		                       { "DeviceOutOfService", device = device },
		                       { "DeviceInService",    device = device } }, from(m), clause "CMF-04 CMF-06")
	end
	never(ivr, "CallClosed", { device = "SEP000000000009" }, within "100ms", from(m), clause "CAL-05")
	never(talk, "MediaStreamStopped", within "100ms", from(m), clause "CAL-02")
	never(ivr, "ExistingCall", within "100ms", from(m), clause "CMF-06")
	talk:hangup()
	expect(ivr, "CallClosed", { device = "SEP000000000009" }, from(m), clause "CAL-04")
end

local function moved(m)
	each({ others, phones }, function(device)
		expect(ivr, sequence { { "LineOutOfService",   device = device, cause = "CALLMANAGER_FAILURE" },
		                       { "DeviceOutOfService", device = device, cause = "CALLMANAGER_FAILURE" },
		                       { "DeviceInService",    device = device, node = "ccm2" },
		                       { "LineInService",      device = device, node = "ccm2" } },
		       from(m), clause "CMF-01 CMF-02 CMF-04 CMF-06")
	end)
	each({ alone, { "SEP000000000001" } }, function(device)
		expect(ivr, sequence { { "LineOutOfService",   device = device, cause = "NOCALLMANAGER_AVAILABLE" },
		                       { "DeviceOutOfService", device = device, cause = "NOCALLMANAGER_AVAILABLE" } },
		       from(m), clause "CMF-04 CMF-05")
	end)
	local asked = mark()
	ivr:call("CTIP_6001", "1009")
	expect(ivr, "Response", { result = "LINE_OUT_OF_SERVICE" }, from(asked), clause "CMF-04")
	never(ivr, "ProviderOutOfService", within "100ms", from(m), clause "CMF-04")
	never(ivr, "DeviceOutOfService", { device = "CTIP_6009" }, within "100ms", from(m), clause "CMF-13")
	never(ivr, "DeviceInService", { device = "CTIP_6001" }, within "100ms", from(m), clause "CMF-05")
end

local function come_back(m)
	each({ others, phones }, function(device)
		expect(ivr, sequence { { "LineOutOfService",   device = device, cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
		                       { "DeviceOutOfService", device = device, cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
		                       { "DeviceInService",    device = device, node = "ccm1" },
		                       { "LineInService",      device = device, node = "ccm1" } },
		       from(m), clause "CMF-07 CMF-15")
	end)
	each({ alone, { "SEP000000000001" } }, function(device)
		expect(ivr, sequence { { "DeviceInService", device = device, node = "ccm1" },
		                       { "LineInService",   device = device, node = "ccm1" } }, from(m), clause "CMF-10")
	end)
end

-- It is back before everybody has noticed, or has gone elsewhere: all of them end at home, out of service once or, for who
-- was quick, twice.
local function shaken(m)
	each({ others, phones, alone, { "SEP000000000001" } }, function(device)
		expect(ivr, sequence { { "LineOutOfService", device = device },
		                       { "DeviceOutOfService", device = device },
		                       { "DeviceInService",    device = device, node = "ccm1" },
		                       { "LineInService",      device = device, node = "ccm1" } },
		       from(m), clause "CMF-06 CMF-07 CMF-10")
	end)
	never(ivr, "ProviderOutOfService", within "100ms", from(m), clause "CMF-04")
	never(ivr, "DeviceOutOfService", { device = "CTIP_6009" }, within "100ms", from(m), clause "CMF-13")
end

local cm = "ccm1:callmanager"
local ways = {
	{ "killed, with calls", calls = true, function() c:kill(cm) end },
	{ "shut down gracefully, with calls", calls = true, function() c:term(cm) end },
	{ "killed with its whole node", function() c:kill "ccm1" end, back = "ccm1" },
	{ "killed and restarted immediately", quick = true, function() c:restart(cm) end },
	{ "killed twice, the second time as soon as it is back", quick = true, function() c:restart(cm); c:restart(cm) end },
	{ "killed again while it starts", function() c:restart(cm, { no_wait = true }); c:kill(cm) end, twice = true },
	{ "killed by itself as it hears of a call", function()
		settle "10s" -- all nodes know now where everybody is
		c:crash_at(cm, "CcSetupReq")
		talk:call "6002"
	end },
}
for _, way in ipairs(ways) do
	say("The CallManager is " .. way[1])
	if way.calls then
		begin_calls()
	end
	local m = mark()
	way[2]()
	if way.calls then
		calls_end(m)
	end
	if way.quick then
		shaken(m)
		settle "10s" -- nobody is on the way any more
	else
		moved(m)
		m = mark()
		c:start(way.back or cm)
		come_back(m)
	end
	for _, phone in ipairs { "SEP000000000001", "SEP000000000002", "SEP000000000003" } do
		expect(c:phone(phone), "StationRegisterAck", { node = "ccm1" }, from(m), clause "CMF-15")
	end
end
