-- Six servers, 600 phones at the main site, and twelve branches with SRST. Each site has a gateway.
local t = { nodes = {}, groups = {}, pools = {}, sites = {}, phones = {}, gateways = {}, route_groups = {},
	pool_route_groups = {}, local_route_groups = { { "Local" } },
	route_lists = { { "outside", route_groups = { "Local" }, group = "group1" } },
	route_patterns = { { "911", route_list = "outside", urgent = true }, { "9.1[2-9]XXXXXXXXX", route_list = "outside" } } }
local function add_gateway(name, pool, srst_patterns)
	table.insert(t.gateways, { name, protocol = "MGCP", pool = pool, answer = true, srst_patterns = srst_patterns })
	table.insert(t.route_groups, { name, trunks = { name } })
end
local function add_pool(name, server, first, count, gateway)
	table.insert(t.pool_route_groups, { name, local_group = "Local", route_group = gateway })
	t.pools[name] = "group" .. server
	t.phones[#t.phones + 1] = { ("SEP%012d"):format(first), count = count, dn = tostring(first), pool = name }
end
for i = 1, 6 do
	t.nodes[i] = "ccm" .. i
	t.groups["group" .. i] = { "ccm" .. i, "ccm" .. i % 6 + 1 }
	add_pool("Floor " .. i, i, 901 + 100 * i, 100, "main-gw")
end
add_gateway("main-gw", "Floor 1")
for i, city in ipairs { "Atlanta", "Austin", "Boston", "Chicago", "Dallas", "Denver", "Detroit", "Houston",
	"Miami", "Phoenix", "Portland", "Seattle" } do
	add_pool(city, i % 6 + 1, 1901 + 100 * i, 24, city .. "-gw")
	add_gateway(city .. "-gw", city, { "911", "9.1[2-9]XXXXXXXXX" })
	t.sites[city] = { pools = { { city, srst = true } } }
end
return t
