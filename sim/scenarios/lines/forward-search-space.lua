-- A forward finds a number in a partition only through its own search space. Only Forward All can
-- use that of its line.
local c = cluster [[ return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	partitions = { "inside" }, search_spaces = { all = { "inside" } },
	phones = {
		{ "SEP000000001001", count = 2, dn = "1001", partition = "inside", css = "all" },
		{ "SEP000000001003", dn = "1003", css = "all", cfa = "1002" },
		{ "SEP000000001004", dn = "1004", css = "all", cfna = "1002", ring = 1 },
		{ "SEP000000001005", dn = "1005", cfna = "1002", cfna_css = "all", ring = 1 },
	},
	route_points = { -- no application opens them
		{ "CTIRP_5003", dn = "5003", css = "all", cfa = "1002" },
		{ "CTIRP_5004", dn = "5004", css = "all", cfna = "1002" },
		{ "CTIRP_5005", dn = "5005", cfna = "1002", cfna_css = "all" },
	},
} ]]
local caller, target = c:phone "1001", c:phone "1002"

local function call(number, phone, event, fields)
	local m = mark()
	caller:call(number)
	expect(phone, event, fields, from(m), clause "DEV-13")
	caller:hangup()
	expect(caller, "StationCallState", { state = "OnHook" }, from(m))
	advance "200ms"
end

for _, number in ipairs { "1003", "1005", "5003", "5005" } do
	call(number, target, "StationCallState", { state = "RingIn" })
end
for _, number in ipairs { "1004", "5004" } do
	call(number, caller, "StationStartTone", { tone = "ReorderTone" })
end
