-- CallManagers die and come back in any order, one by one and several at a time, among them the failed one as the next is dying. After
-- each step every device is at the best member of its group that is up, and out of service where there is none, whatever the group: one
-- to three members, in their order.
local groups = { { 1 }, { 1, 2 }, { 2, 1 }, { 1, 2, 3 }, { 3, 1, 2 }, { 2, 3, 1 } }
local steps = { -- kill, start, restart; without waiting for what comes of it
	{ "kill", 1 },
	{ "start", 1, "kill", 2 },
	{ "kill", 1, "start", 2 },
	{ "kill", 2 },
	{ "start", 2, "start", 1 },
	{ "kill", 3, "kill", 1 },
	{ "restart", 2 },
	{ "start", 1, "start", 3, "kill", 2 },
	{ "restart", 3, "restart", 1, "restart", 1 },
	{ "kill", 1, "kill", 3 },
	{ "start", 3 },
}

local members, pools, phones, ports, points = "", "", "", "", ""
for i, group in ipairs(groups) do
	members = members .. string.format('g%d = { "ccm%s" }, ', i, table.concat(group, '", "ccm'))
	pools   = pools .. string.format('g%d = "g%d", ', i, i)
	phones  = phones .. string.format('{ "SEP00000000000%d", dn = "100%d", pool = "g%d" }, ', i, i, i)
	ports   = ports .. string.format('{ "CTIP_600%d", dn = "600%d", pool = "g%d" }, ', i, i, i)
	points  = points .. string.format('{ "CTIRP_500%d", dn = "500%d", pool = "g%d" }, ', i, i, i)
end
local c = cluster("return { nodes = { 'ccm1', 'ccm2', 'ccm3', 'ccm4' }, groups = { " .. members .. "}, pools = { " .. pools ..
	"}, phones = { " .. phones .. "}, ports = { " .. ports .. "}, route_points = { " .. points .. [[},
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" }, devices = {} } } }
]])
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm4" } })

local up, struck = { true, true, true }, {}
local function best(group)
	for _, node in ipairs(group) do
		if up[node] then
			return node
		end
	end
end
local function devices(i)
	return { "SEP00000000000" .. i, "CTIP_600" .. i, "CTIRP_500" .. i }
end

local at = {}
local m  = mark()
for i, group in ipairs(groups) do
	at[i] = best(group)
	for _, device in ipairs(devices(i)) do
		ivr:open(device)
		expect(ivr, "LineInService", { device = device, node = "ccm" .. at[i] }, from(m), clause "CMF-01")
	end
end
for _, step in ipairs(steps) do
	say(table.concat(step, " "))
	m, struck = mark(), {}
	for i = 1, #step, 2 do
		local verb, node = step[i], step[i + 1]
		up[node], struck[node] = verb ~= "kill", mark()
		c[verb](c, "ccm" .. node .. ":callmanager")
	end
	for i, group in ipairs(groups) do
		local before, now = at[i], best(group)
		for _, device in ipairs(devices(i)) do
			if not now then
				if before then
					expect(ivr, "DeviceOutOfService", { device = device, cause = "NOCALLMANAGER_AVAILABLE" }, from(m),
						clause "CMF-05")
				end
			elseif now ~= before or struck[now] then
				expect(ivr, "LineInService", { device = device, node = "ccm" .. now }, within "20s",
					from(struck[now] or m),
					clause "CMF-01 CMF-02 CMF-07 CMF-10 CMF-15")
			else
				never(ivr, "DeviceOutOfService", { device = device }, within "0ms", from(m), clause "CMF-13")
			end
		end
		at[i] = now
	end
end
never(ivr, "ProviderOutOfService", within "10ms", from(m), clause "CMF-04")
