-- A random cluster with calls and faults, for the test of the map's layout. Each --seed gives another.
local function pick(list) return list[math.random(#list)] end
local style = pick { "%s%d", "%s%d", "north-campus-%s-%02d", "WWW%sMMM%d" }
local function name(kind, n) return style:format(kind, n) end

local t = { nodes = {}, groups = {}, pools = {}, sites = {}, phones = {}, ports = {}, gateways = {}, users = {},
	route_groups = {}, route_lists = {}, route_patterns = {} }
for n = 1, pick { 1, 2, 3, 3, 4, 5, 8, 20 } do t.nodes[n] = name("ccm", n) end

local numbers, pools, branches = {}, 0, {}
local function add_pool()
	pools = pools + 1
	local pool, group, first = name("pool", pools), {}, math.random(#t.nodes)
	for rank = 1, math.min(#t.nodes, math.random(3)) do group[rank] = t.nodes[(first + rank) % #t.nodes + 1] end
	t.groups[pool], t.pools[pool] = group, pool
	local count, dn = pick { 1, 2, 3, 5, 8, 8, 16, 36, 50 }, (10 + pools) * 100
	t.phones[pools] = { ("SEP%012d"):format(dn), count = count, dn = tostring(dn), pool = pool }
	for i = 1, math.min(count, 3) do numbers[#numbers + 1] = tostring(dn + i - 1) end
	for _ = 1, pick { 0, 0, 1, 1, 3 } do
		table.insert(t.gateways, { name("gw", #t.gateways + 1), protocol = pick { "MGCP", "H.323" }, pool = pool, answer = true })
	end
	return pool
end

local main_pool = add_pool()
for _ = 1, pick { 0, 1, 1, 2, 4, 12 } do add_pool() end
local spare = #t.nodes
for n = 1, pick { 0, 1, 2, 2, 3, 6, 12 } do
	local site = { pools = { { add_pool(), srst = math.random(3) > 1 } } }
	if math.random(4) == 1 then table.insert(site.pools, (add_pool())) end
	if math.random(4) == 1 and spare > 2 then site.nodes, spare = { t.nodes[spare] }, spare - 1 end
	branches[n] = name("site", n)
	t.sites[branches[n]] = site
end
if t.gateways[1] then
	t.route_groups[1] = { "out", trunks = { t.gateways[1][1] } }
	t.route_lists[1] = { "pstn", route_groups = { "out" }, group = main_pool }
	t.route_patterns = { { "911", route_list = "pstn", urgent = true }, { "9.1[2-9]XXXXXXXXX", route_list = "pstn" } }
end
local apps = pick { 0, 1, 1, 2, 5 }
for n = 1, apps do
	t.ports[n] = { "CTIP" .. n, dn = tostring(8000 + n), pool = main_pool }
	t.users[name("app", n)] = { application = true, password = "secret", groups = { "Standard CTI Enabled" }, devices = { "CTIP" .. n } }
end

local function text(value)
	if type(value) ~= "table" then return ("%q"):format(value) end
	local fields = {}
	for i, item in ipairs(value) do fields[i] = text(item) end
	local keys = {}
	for key in pairs(value) do if type(key) == "string" then keys[#keys + 1] = key end end
	table.sort(keys)
	for _, key in ipairs(keys) do fields[#fields + 1] = ("[%q] = %s"):format(key, text(value[key])) end
	return "{ " .. table.concat(fields, ", ") .. " }"
end

local c = cluster("return " .. text(t) .. "\n")
for n = 1, apps do
	c:app(name("app", n), { ctimanagers = { t.nodes[1], t.nodes[2] } }):open("CTIP" .. n)
end
advance "2s"
for _ = 1, math.min(3, #numbers // 2) do
	c:talk(table.remove(numbers, math.random(#numbers)), table.remove(numbers, math.random(#numbers)))
end
if t.gateways[1] and numbers[1] then c:phone(numbers[1]):call "911" end
advance "3s"
say "before"

local victims = { table.unpack(t.nodes) }
local function victim() return table.remove(victims, math.random(#victims)) end
local faults = {
	function() return victims[1] and c:kill(victim()) end,
	function() return victims[1] and c:freeze(victim()) end,
	function() return victims[1] and c:kill(victim() .. ":callmanager") end,
	function() return victims[2] and c:cut(victim(), victim()) end,
	function() return branches[1] and c:fail_wan(table.remove(branches, math.random(#branches))) end,
	function() return t.gateways[1] and c:unplug(table.remove(t.gateways)[1]) end,
}
for n = 1, 3 do
	pick(faults)()
	advance(pick { "1s", "40s", "2m" })
	say("fault " .. n)
end
