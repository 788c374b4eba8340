-- Six servers, 600 phones at the main site, and twelve branches with SRST.
local t = { nodes = {}, groups = {}, pools = {}, sites = {}, phones = {} }
local function add_pool(name, server, first, count)
	t.pools[name] = "group" .. server
	t.phones[#t.phones + 1] = { ("SEP%012d"):format(first), count = count, dn = tostring(first), pool = name }
end
for i = 1, 6 do
	t.nodes[i] = "ccm" .. i
	t.groups["group" .. i] = { "ccm" .. i, "ccm" .. i % 6 + 1 }
	add_pool("Floor " .. i, i, 901 + 100 * i, 100)
end
for i, city in ipairs { "Atlanta", "Austin", "Boston", "Chicago", "Dallas", "Denver", "Detroit", "Houston",
	"Miami", "Phoenix", "Portland", "Seattle" } do
	add_pool(city, i % 6 + 1, 1901 + 100 * i, 24)
	t.sites[city] = { pools = { { city, srst = true } } }
end
return t
