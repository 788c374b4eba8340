-- A small random cluster for test_audit_random.c, which sets SEED. With FACTS, it instead returns what
-- audit-compare.lua needs to know about its phones and its ways, which are the gateways and trunks.
local state = SEED * 7919 + 1
local function below(n)
	state = state * 6364136223846793005 + 1442695040888963407
	return (state >> 33) % n
end
local function one(list) return list[below(#list) + 1] end
local function maybe(value, odds) if below(odds) == 0 then return value end end
local function push(list, value) list[#list + 1] = value return value end
local function some(list, odds)
	local chosen = {}
	for _, value in ipairs(list) do push(chosen, maybe(value, odds)) end
	return #chosen > 0 and chosen or nil
end

local t = {
	nodes = { "a", "b" }, groups = { ab = { "a", "b" }, ba = { "b", "a" }, b = { "b" } },
	pools = {}, sites = {}, phones = {}, translations = {}, gateways = {}, sip_trunks = {},
	partitions = { "Alias", "In", "Out", "Other" },
	search_spaces = { All = { "Alias", "In", "Other", "Out" }, Inside = { "Alias", "In", "Other" },
		In = { "In" }, Alias = { "Alias" }, Out = { "Out" }, Lines = { "In", "Other" } },
	route_groups = {}, local_route_groups = { { "own" } }, pool_route_groups = {},
	parameters = { ["Fail Call If MTP Allocation Fails"] = true },
}
local facts = { phones = {}, ways = {}, sites = {} }
local media = below(2) == 0
facts.media = media
local function media_list() return media and maybe(one { "first", "second" }, 4) or nil end

local function add_way(pool, site, members)
	local name = "w" .. #facts.ways + 1
	local way = { name, pool = pool, css = one { "All", "Inside", "Inside", "In", "Alias", "Lines" },
		significant_digits = maybe(one { 2, 4, 4, 5 }, 2), prefix = maybe(one { "8", "2" }, 6),
		mtp_required = media and maybe(true, 4) or nil, media_list = media_list(),
		codecs = media and maybe(one { "g711", "g729" }, 2) or nil }
	local trunk = below(4) == 0
	if trunk then
		way.destinations, way.all_nodes = { "127.c.0." .. 85 + #facts.ways }, maybe(true, 3)
		push(t.sip_trunks, way)
	else
		way.protocol, way.group = one { "MGCP", "H.323" }, maybe(one { "ab", "b" }, 5)
		way.srst_patterns = site ~= "main" and below(5) > 0 and some({ "911", "911", "9.XXXXXXX",
			"9.!", maybe(one { "2X", "XXXX", "9XX", "9.11", "!", "[2-8]XXX", "9XXXXXXX" }, 2) }, 2) or nil
		if way.srst_patterns and way.srst_patterns[1] == way.srst_patterns[2] then
			way.srst_patterns = { "911" }
		end
		push(t.gateways, way)
	end
	push(members, name)
	push(facts.ways, { name = name, site = site, prefix = way.prefix or "", codecs = way.codecs,
		far_end = trunk and way.destinations[1] })
end

-- A phone's `numbers` are its own and those that are translated to it. The third phone of a pool is
-- only there for conferences, and is like the second.
local function add_phones(pool, site, digit)
	local stem = one { digit .. "00", digit .. "00", "8" .. digit .. "00", digit, "9" .. digit .. "0", ({ "92", "91", "93" })[tonumber(digit)] }
	local alias = maybe(one { "555" .. digit .. "00", "7" .. digit, #stem == 4 and digit .. "00" or "6" .. digit .. "0" }, 2)
	local like, enbloc = nil, maybe(true, 4)
	if alias then
		local translation = push(t.translations, one { { alias .. "X", mask = stem .. "X" },
			{ alias .. "[14]", mask = stem .. "X" }, { alias .. ".X", discard = "PreDot", prefix = stem },
			{ alias .. ".!", discard = "PreDot", prefix = stem }, { alias .. "X", mask = "X", prefix = stem } })
		translation.partition, translation.css = "Alias", one { "Lines", "Lines", "In" }
	end
	for i = 1, 3 do
		like = i == 3 and like or { css = maybe("Inside", 8) or "All", partition = maybe("Other", 4) or "In",
			mtp = media and maybe(true, 5) or nil, list = media_list(), stem = i == 2 and maybe("4" .. digit .. "00", 5) or stem }
		local name, dn = "SEP" .. digit .. i, like.stem .. i
		local phone = push(facts.phones, { name = name, site = site, pool = pool, numbers = { dn },
			spare = i == 3, mtp = like.mtp, list = like.list or t.pools[pool].media_list })
		push(t.phones, { name, dn = dn, pool = pool, css = like.css, partition = like.partition,
			enbloc = enbloc, mtp_required = like.mtp, media_list = like.list })
		if alias and like.stem == stem then push(phone.numbers, alias .. i) end
		if i < 3 and below(8) == 0 then
			push(t.translations, { push(phone.numbers, "0" .. digit .. i), mask = dn, partition = "Alias", css = "Lines" })
			if below(4) == 0 then
				facts.chain = true
				push(t.translations, { push(phone.numbers, "05" .. digit .. i), mask = "0" .. digit .. i,
					partition = "Alias", css = "Alias" })
			end
		end
	end
end

local pools, all = {}, {}
for i = 1, 2 + below(4) // 3 do
	local site, pool, members = ({ "main", "west", "east" })[i], "p" .. i, {}
	local group = one { "ab", "ab", "ba", "b" }
	if i > 1 then
		t.sites[site] = { pools = { { pool, srst = below(4) > 0 } } }
		if i == 2 and below(3) == 0 then
			t.sites[site].nodes = { push(t.nodes, "c") }
			t.groups.ca, t.groups.ac = { "c", "a" }, { "a", "c" }
			group = one { "ca", "ca", "ac", "ab" }
		end
	end
	t.pools[push(pools, pool)] = { group = group, media_list = media_list() }
	push(facts.sites, site)
	add_phones(pool, site, tostring(i))
	for _ = 1, i == 1 and 1 + below(2) or one { 0, 1, 1, 1, 2, 2 } do add_way(pool, site, members) end
	if #members > 0 then
		push(all, push(t.route_groups, { "rg" .. i, trunks = members, algorithm = "top_down" })[1])
		push(t.pool_route_groups, { pool, local_group = "own", route_group = "rg" .. i })
	end
end

local function route_list(name)
	return { name, route_groups = one { { "own" }, { "own", "rg1" }, { "own", "rg1" }, all },
		group = one { "ab", "ab", t.groups.ca and "ca" or "ba" }, all_nodes = maybe(true, 2) }
end
t.route_lists = { route_list "urgent", route_list "pstn" }
t.route_patterns = { { "911", partition = "Out", route_list = "urgent", urgent = true },
	{ "9.XXXXXXX", partition = "Out", route_list = "pstn", discard = "PreDot" } }

if media then
	local names = {}
	t.media_resources = {}
	for i = 1, 2 + below(3) do
		local kind = one { "bridge", "mtp", "transcoder" }
		push(t.media_resources, { push(names, "M" .. i), type = kind, pool = one(pools),
			node = kind ~= "transcoder" and maybe(one(t.nodes), 2) or nil })
	end
	t.media_groups = { { "first", members = some(names, 3) }, { "second", members = some(names, 4) } }
	t.media_lists = { { "first", groups = { "first" } }, { "second", groups = { "second", "first" } } }
end

-- Two equal hot desks. A user logs in at the second.
if below(4) == 0 then
	local i, css = below(#pools) + 1, maybe(one { "Out", "In" }, 2)
	for k = 1, 2 do
		push(t.phones, { "SEPDESK" .. k, dn = "660" .. k, pool = pools[i], css = "All", device_css = css,
			partition = "Desks", extension_mobility = true })
	end
	push(t.partitions, "Desks")
	t.numbers = { { "6609", css = one { "All", "Inside" }, partition = "Desks" } }
	t.users = { guest = { password = "x" } }
	t.device_profiles = { { "udp", lines = { "6609/Desks" }, users = { "guest" } } }
	t.login_services = { { "EM", nodes = { "a", "b" } } }
	facts.desks = facts.sites[i]
end
return FACTS and facts or t
