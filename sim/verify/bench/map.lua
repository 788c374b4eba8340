-- N phones at 20 sites are registered with the first of 8 nodes. Its CallManager is killed, and they fail
-- over to the other seven.
local SITES = 20
local each = N // SITES

local function list(first, last, item)
	local items = {}
	for i = first, last do
		items[#items + 1] = item(i)
	end
	return table.concat(items, ", ")
end

local c = cluster(([[
return {
	nodes = { %s }, groups = { %s }, pools = { %s }, sites = { %s }, phones = { %s },
	parameters = { ["Maximum Number of Registered Devices"] = 1000000 },
}
]]):format(
	list(1, 8, function(i) return ("'ccm%d'"):format(i) end),
	list(2, 8, function(i) return ("to%d = { 'ccm1', 'ccm%d' }"):format(i, i) end),
	list(1, SITES, function(i) return ("pool%d = 'to%d'"):format(i, 2 + i % 7) end),
	list(2, SITES, function(i) return ("site%d = { pools = { 'pool%d' } }"):format(i, i) end),
	list(1, SITES, function(i)
		local dn = 100000 + i * each
		return ("{ 'SEP%012d', count = %d, dn = '%d', pool = 'pool%d' }"):format(dn, each, dn, i)
	end)), SHORT_TIMERS)

advance "5s"
c:kill("ccm1", "callmanager")
advance "10s"
