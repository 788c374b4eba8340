-- Applications fail in every way, all at the same time, each with a call that it has accepted and that would ring for longer than
-- two heartbeat intervals: it goes to Call Forward On Failure, later calls to Call Forward No Answer. A connected call whose media
-- it terminated is released; one on a phone that it merely controls goes on. An application that is only slow lives.
local ways = {
	{ "is killed",            function(a, c) c:kill(a) end },
	{ "exits gracefully",     function(a, c) c:term(a) end },
	{ "loses its connection", function(a, c) c:drop_link(a, "ccm2:ctimanager") end },
	{ "freezes",              function(a, c) c:freeze(a) end, silent = true },
	{ "is cut off",           function(a, c) c:cut(a, "ccm2:ctimanager") end, silent = true },
	{ "cannot send",          function(a, c) c:cut(a, "ccm2:ctimanager", { one_way = true }) end, silent = true },
	{ "is slow",              function(a, c) c:slow(a, "ccm2:ctimanager", "300ms") end, lives = true },
}
local points, ports, devices = "", "", ""
for i in ipairs(ways) do
	points = points .. string.format('{ "CTIRP_500%d", dn = "500%d", cfna = "120%d", cfof = "110%d", ring = 60 },', i, i, i, i)
	ports = ports .. string.format('{ "CTIP_600%d", dn = "600%d", cfof = "110%d" },', i, i, i)
	devices = devices .. string.format('"CTIRP_500%d", "CTIP_600%d", "SEP00000000040%d",', i, i, i)
end
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { devices = { "ccm1" } },
	pools = { devices = "devices" },
	parameters = { ProviderRetryInterval = 3600 }, -- the failed applications stay away
	phones = { { "SEP000000000101", count = 7, dn = "1101" }, { "SEP000000000201", count = 7, dn = "1201" },
		{ "SEP000000000301", count = 7, dn = "1301" }, { "SEP000000000401", count = 7, dn = "1401" },
		{ "SEP000000000501", count = 7, dn = "1501" } },
	route_points = { ]] .. points .. [[ }, ports = { ]] .. ports .. [[ },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" }, devices = { ]] .. devices .. [[ } } },
}
]])
local function phone(kind, i)
	return c:phone("SEP000000000" .. kind .. "0" .. i)
end
local on_failure, no_answer, caller, watched, talker = 1, 2, 3, 4, 5

local apps = {}
local m = mark()
for i in ipairs(ways) do
	apps[i] = c:app("app" .. i, { user = "ivr", ctimanagers = { "ccm2" }, heartbeat = i == 1 and "1s" or "5s" })
	for _, device in ipairs { "CTIRP_500" .. i, "CTIP_600" .. i, "SEP00000000040" .. i } do
		apps[i]:open(device)
		expect(apps[i], "LineInService", { device = device }, from(m))
	end
end
-- Asked for a second, granted the minimum (which the run's speed divides, as it does what is asked for).
expect(apps[1], "Response", { heartbeat_s = 5 }, within "1s", from(m), clause "APF-01")
expect(apps[2], "Response", { heartbeat_s = 5 }, within "1s", from(m), clause "APF-01")
settle "10s"

m = mark()
for i in ipairs(ways) do
	phone(caller, i):call("500" .. i)
	expect(apps[i], "NewCall", { device = "CTIRP_500" .. i }, from(m))
	apps[i]:accept("CTIRP_500" .. i)
	phone(talker, i):call("600" .. i)
	expect(apps[i], "NewCall", { device = "CTIP_600" .. i }, from(m))
	apps[i]:answer("CTIP_600" .. i)
	apps[i]:call("SEP00000000040" .. i, "120" .. i)
	expect(phone(no_answer, i), "StationCallState", { state = "RingIn" }, from(m))
	phone(no_answer, i):answer()
	expect(phone(caller, i), "StationCallState", { state = "RingOut" }, from(m))
	expect(phone(talker, i), "MediaStreamStarted", from(m))
	expect(phone(watched, i), "MediaStreamStarted", from(m))
end

local failed = mark()
m = failed
for i, way in ipairs(ways) do
	say("Application " .. i .. " " .. way[1])
	way[2]("app:app" .. i, c)
end
for i, way in ipairs(ways) do
	if not way.lives then
		local bound = way.silent and within(scaled "16s") or within "3s"
		expect(phone(on_failure, i), "StationCallState", { state = "RingIn" }, bound, from(m), clause "APF-03 APF-05")
		never(phone(no_answer, i), "StationCallState", { state = "RingIn" }, within "20ms", from(m), clause "APF-03")
		expect(phone(talker, i), "StationCallState", { state = "OnHook" }, from(m), clause "APF-03")
	end
end
local function closed_for_silence()
	return seen(c, "CtiProviderCloseHeartbeatTimeout", from(m))
end
-- Who is cut off both ways may miss the CTIManager first, and closes the connection itself.
local function missed_it_first()
	return seen(apps[5], "ProviderOutOfService", from(m))
end
eventually(function()
	return closed_for_silence() == 3 or (closed_for_silence() == 2 and missed_it_first() == 1)
end, clause "APF-02")

say "Calls on the phones that they controlled continue. New calls to their ports and route points go to CFNA."
for i, way in ipairs(ways) do
	never(phone(watched, i), "MediaStreamStopped", within "10ms", from(m), clause "APF-03")
	if not way.lives then
		phone(watched, i):hangup()
		expect(phone(no_answer, i), "StationCallState", { state = "OnHook" }, from(m))
	end
end
m = mark()
for i, way in ipairs(ways) do
	if not way.lives then
		phone(talker, i):call("500" .. i)
	end
end
for i, way in ipairs(ways) do
	if not way.lives then
		expect(phone(no_answer, i), "StationCallState", { state = "RingIn" }, from(m), clause "APF-04")
	end
end

say "The slow application stays connected and keeps its calls."
never(apps[7], "ProviderOutOfService", within(scaled "6s"), from(m), clause "APF-05 APF-06")
apps[7]:answer "CTIRP_5007"
expect(phone(caller, 7), "StationCallState", { state = "Connected" }, from(m), clause "APF-05")

say "Applications without a backup wait to retry. Another application opens their devices and receives their calls."
m = mark()
c:thaw "app:app4"
c:heal("app:app5", "ccm2:ctimanager")
c:heal("app:app6", "ccm2:ctimanager")
c:start "app:app1"
expect(apps[1], "ProviderInService", from(m))
for i = 1, 6 do
	apps[1]:open("CTIRP_500" .. i)
end
for i = 1, 6 do
	expect(apps[1], "LineInService", { device = "CTIRP_500" .. i }, from(m), clause "APF-04")
end
for i = 3, 6 do
	expect(apps[i], "ProviderOutOfService", { no_backup = "true" }, from(failed), clause "MGR-06")
	never(apps[i], "ProviderInService", within "10ms", from(failed), clause "MGR-06")
	phone(caller, i):hangup()
end
settle "10s"
m = mark()
for i = 3, 6 do
	phone(caller, i):call("500" .. i)
	expect(apps[1], "NewCall", { device = "CTIRP_500" .. i }, from(m), clause "APF-04")
end
