-- A random company for test_audit_survival.c and test_audit_score.c, which set SEED.
local state = SEED * 7919 + 1
local function below(n)
	state = state * 6364136223846793005 + 1442695040888963407
	return (state >> 33) % n
end
local function one(list) return list[below(#list) + 1] end
local function maybe(value, odds) if below(odds) == 0 then return value end end
local function servers()
	return one { { "a", "b" }, { "b", "a" }, { "a" }, { "c", "a" }, { "b", "c" }, { "c" } }
end

local t = {
	nodes = { "a", "b", "c" }, groups = { list = servers(), cti = servers(), ports = servers() },
	pools = { cti = "cti", ports = "ports" }, sites = {}, phones = {}, gateways = {},
	partitions = { "pstn", "center" }, search_spaces = { all = { "pstn", "center" } },
	route_groups = {}, local_route_groups = { { "own" } }, pool_route_groups = {},
	route_lists = { { "out", route_groups = { "own", maybe("main", 2) }, group = "list" },
		{ "sos", route_groups = { "own", maybe("main", 3) }, group = "list" } },
	route_patterns = { { "911", route_list = "sos", urgent = true },
		{ "9.[2-9]XXXXXX", route_list = "out", partition = "pstn", discard = "PreDot" } },
	route_points = { { "RP", dn = "5000", pool = "cti", cfna = maybe("1001", 2) } },
	ports = { { "P1", count = 2, dn = "6001", pool = one { "cti", "cti", "ports" } } },
	users = { u = { application = true, password = "u", devices = { "RP", "P1", "P2" },
		groups = { "Standard CTI Enabled" } } },
	apps = { ivr = { kind = "ivr", user = "u", ctimanagers = servers(), config = {
		route_point = "RP", ports = { "P1", count = 2 }, operator = "1001",
		menus = { welcome = { say = "Hello", keys = { ["0"] = "operator" } } } } } },
}

for n, name in ipairs { "main", "east", maybe("west", 2) } do
	local srst = n > 1 and below(4) > 0
	t.groups[name], t.pools[name] = servers(), name
	if n > 1 then
		t.sites[name] = { pools = { { name, srst = srst } }, nodes = n == 2 and maybe({ "c" }, 2) or nil,
			apps = n == 2 and maybe({ "ivr" }, 4) or nil }
	end
	local has_gateway = n == 1 or below(4) > 0
	if has_gateway then
		table.insert(t.gateways, { name .. "-gw", protocol = one { "MGCP", "H.323" }, pool = name, answer = true,
			group = maybe("list", 4),
			srst_patterns = srst and one { { "911", "9.!" }, { "911", "9.!" }, { "9.!" }, { "911" } } or nil })
		table.insert(t.route_groups, { name, trunks = { name .. "-gw" } })
	end
	table.insert(t.pool_route_groups, { name, local_group = "own", route_group = has_gateway and name or "main" })
	for i = 1, one { 1, 2, 3 } do
		table.insert(t.phones, { "SEP00000000" .. n .. "00" .. i, dn = n .. "00" .. i, pool = name,
			sip = maybe(true, 3), css = i < 3 and "all" or nil, cfur = n > 1 and maybe("1001", 2) or nil })
	end
end
-- The urgent pattern 911 takes calls to this one.
t.phones[#t.phones + 1] = maybe({ "SEP000000009110", dn = "9110", pool = "main" }, 6)
return t
