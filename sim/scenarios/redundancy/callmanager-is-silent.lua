-- CallManagers that nobody hears, or that hear nobody, each in another way and all at the same time: frozen, cut off, cut off in
-- one direction. They are alive, and the other servers notice within 30 s, the phones within 90 s; when they wake
-- or are healed, devices are registered once again, where they belong, and new calls come there only.
-- One that is only slow is left alone.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4", "ccm5", "ccm6" },
	groups = { slow = { "ccm6", "ccm5" }, frozen = { "ccm1", "ccm5" }, cut = { "ccm2", "ccm5" }, dumb = { "ccm3", "ccm5" }, deaf = { "ccm4", "ccm5" },
		well = { "ccm5" } },
	pools = { slow = "slow", frozen = "frozen", cut = "cut", dumb = "dumb", deaf = "deaf", well = "well" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "frozen" },
		{ "SEP000000000002", dn = "1002", pool = "cut" },
		{ "SEP000000000003", dn = "1003", pool = "dumb" },
		{ "SEP000000000004", dn = "1004", pool = "deaf" },
		{ "SEP000000000011", count = 4, dn = "1011", pool = "well" },
	},
	ports = {
		{ "CTIP_6001", dn = "6001", pool = "frozen" },
		{ "CTIP_6002", dn = "6002", pool = "cut" },
		{ "CTIP_6003", dn = "6003", pool = "dumb" },
		{ "CTIP_6004", dn = "6004", pool = "deaf" },
		{ "CTIP_6006", dn = "6006", pool = "slow" },
	},
	route_points = {
		{ "CTIRP_5001", dn = "5001", pool = "frozen" },
		{ "CTIRP_5002", dn = "5002", pool = "cut" },
		{ "CTIRP_5003", dn = "5003", pool = "dumb" },
		{ "CTIRP_5004", dn = "5004", pool = "deaf" },
	},
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" }, devices = {} } },
}
]])
local ivr    = c:app("ivr", { user = "ivr", ctimanagers = { "ccm5" } })
local around = { "ccm5", "phones" } -- those whom a CallManager of this story has to do with

-- What is cut at both sides is cut between each of these and the CallManager.
local function cut(node, one_way_from, one_way_to)
	for _, other in ipairs(around) do
		if one_way_from then
			c:cut(node, other, { one_way = true })
		elseif one_way_to then
			c:cut(other, node, { one_way = true })
		else
			c:cut(node, other)
		end
	end
end
local function heal(node)
	for _, other in ipairs(around) do
		c:heal(node, other)
	end
end

local ways = {
	{ "frozen",                       function() c:freeze "ccm1:callmanager" end, function() c:thaw "ccm1:callmanager" end },
	{ "cut off",                      function() cut("ccm2") end,                 function() heal "ccm2" end },
	{ "unable to send",               function() cut("ccm3", true) end,           function() heal "ccm3" end },
	{ "unable to receive",            function() cut("ccm4", nil, true) end,      function() heal "ccm4" end },
}
local function devices(i)
	return { "CTIP_600" .. i, "CTIRP_500" .. i, "SEP00000000000" .. i }
end
local function caller(i)
	return c:phone("SEP00000000001" .. i)
end

local m = mark()
for i in ipairs(ways) do
	for _, device in ipairs(devices(i)) do
		ivr:open(device)
	end
end
for i in ipairs(ways) do
	for _, device in ipairs(devices(i)) do
		expect(ivr, "LineInService", { device = device, node = "ccm" .. i }, from(m), clause "CMF-01")
	end
end
ivr:open "CTIP_6006"
expect(ivr, "LineInService", { device = "CTIP_6006", node = "ccm6" }, from(m))
settle "10s"
m = mark()
for i in ipairs(ways) do
	caller(i):call("600" .. i)
	expect(ivr, "NewCall", { device = "CTIP_600" .. i }, from(m))
	ivr:answer("CTIP_600" .. i)
	expect(caller(i), "MediaStreamStarted", from(m))
end

m = mark()
for _, other in ipairs(around) do
	c:slow("ccm6", other, "400ms")
end
for i, way in ipairs(ways) do
	say("ccm" .. i .. " is " .. way[1])
	way[2]()
end
for i in ipairs(ways) do
	expect(c, "SDLLinkOOS", { NodeID = "ccm5", RemoteNodeID = i }, within "31s", from(m), clause "CMF-12")
	for _, device in ipairs(devices(i)) do
		local out = expect(ivr, "LineOutOfService", { device = device }, from(m), clause "CMF-02")
		-- Who is deaf misses the phone as soon as it misses the others, and can say so if that comes first.
		assert(out.cause == "CALLMANAGER_FAILURE" or (device == "SEP000000000004" and out.cause == "DEVICE_FAILURE"), out.cause)
		expect(ivr, sequence { { "LineOutOfService",   device = device, cause = out.cause },
		                       { "DeviceOutOfService", device = device, cause = out.cause },
		                       { "DeviceInService",    device = device, node = "ccm5" },
		                       { "LineInService",      device = device, node = "ccm5" } },
		       from(m), clause "CMF-01 CMF-02 CMF-06 CMF-12")
	end
	expect(ivr, sequence { { "CallClosed",       device = "CTIP_600" .. i, cause = "CALLMANAGER_FAILURE" },
	                       { "LineOutOfService", device = "CTIP_600" .. i } }, within "1s", from(m), clause "CMF-04")
	never(caller(i), "MediaStreamStopped", within "100ms", from(m), clause "CAL-02")
end
never(ivr, "ProviderOutOfService", within "100ms", from(m), clause "CMF-04")
never(ivr, "DeviceOutOfService", { device = "CTIP_6006" }, within "10ms", from(m), clause "CMF-12 CMF-13")

say "New calls reach the devices on their new nodes."
m = mark()
for i in ipairs(ways) do
	c:phone("SEP00000000000" .. i):call("500" .. i)
	expect(ivr, "NewCall", { device = "CTIRP_500" .. i }, from(m), clause "CMF-17")
	ivr:answer("CTIRP_500" .. i)
	expect(c:phone("SEP00000000000" .. i), "MediaStreamStarted", from(m), clause "CMF-17")
end

say "All nodes resume or reconnect: the ports rehome, and route points and phones stay until their calls end."
m = mark()
for _, way in ipairs(ways) do
	way[3]()
end
for i in ipairs(ways) do
	expect(ivr, sequence { { "DeviceOutOfService", device = "CTIP_600" .. i, cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
	                       { "DeviceInService",    device = "CTIP_600" .. i, node = "ccm" .. i },
	                       { "ExistingCall",       device = "CTIP_600" .. i, state = "CONNECTED" } },
	       from(m), clause "CMF-07 CMF-17")
	never(caller(i), "MediaStreamStopped", within "50ms", from(m), clause "CMF-17 CAL-02")
	never(ivr, "DeviceOutOfService", { device = "CTIRP_500" .. i }, within "50ms", from(m), clause "CMF-08 CMF-17")
	never(ivr, "DeviceOutOfService", { device = "SEP00000000000" .. i }, within "50ms", from(m), clause "CMF-15")
end
m = mark()
for i in ipairs(ways) do
	c:phone("SEP00000000000" .. i):hangup()
	caller(i):hangup()
end
for i in ipairs(ways) do
	expect(ivr, "CallClosed", { device = "CTIP_600" .. i }, within "5s", from(m), clause "CAL-04")
end
for i in ipairs(ways) do
	for _, device in ipairs { "CTIRP_500" .. i, "SEP00000000000" .. i } do
		expect(ivr, sequence { { "DeviceOutOfService", device = device, cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
		                       { "DeviceInService",    device = device, node = "ccm" .. i },
		                       { "LineInService",      device = device, node = "ccm" .. i } },
		       from(m), clause "CMF-08 CMF-15 CMF-17")
	end
end
settle "10s"
m = mark()
for i in ipairs(ways) do
	caller(i):call("600" .. i)
	expect(ivr, "NewCall", { device = "CTIP_600" .. i }, from(m), clause "CMF-17")
end
always(function()
	return seen(ivr, "NewCall", { device = "CTIP_6001" }, from(m)) + seen(ivr, "NewCall", { device = "CTIP_6002" }, from(m)) +
		seen(ivr, "NewCall", { device = "CTIP_6003" }, from(m)) + seen(ivr, "NewCall", { device = "CTIP_6004" }, from(m)) == 4
end, within "300ms", clause "CMF-17")
