-- A random cluster for test_text.c and test_text_schema.c, which set SEED. The names come from small sets, so that two
-- clusters have many objects in common, and use one number for different purposes.
local state = SEED * 7919 + 1
local function below(n)
	state = state * 6364136223846793005 + 1442695040888963407
	return (state >> 33) % n
end
local function one(list) if #list > 0 then return list[below(#list) + 1] end end
local function maybe(value, odds) if below(odds or 3) == 0 then return value end end
local function push(list, value) list[#list + 1] = value return value end
-- Up to `most` different members, in a random order.
local function some(list, least, most)
	local rest, chosen = {}, {}
	for i = 1, #list do rest[i] = list[i] end
	for _ = 1, least + below(most - least + 1) do
		if #rest == 0 then break end
		local i = below(#rest) + 1
		push(chosen, rest[i])
		rest[i] = rest[#rest]
		rest[#rest] = nil
	end
	return chosen
end
local function each(list, f) for i = 1, #list do f(list[i], i) end end
local function text() return maybe(one { "Sales", 'Müller "M"', "a\\b", "end", "]] -- x", "1" }) end
local function digits() return maybe(one { "1001", "\\+14085550100", "+14085550100", "9*#" }, 5) end

local t = { nodes = {}, groups = {}, pools = {}, sites = {}, search_spaces = {}, users = {}, apps = {},
            dial_rules = { short = maybe(some({ "8,.... 0", "9*", ".... 3" }, 1, 3), 2) },
            assumed_sites = maybe(true, 5),
            parameters = { ["T302 Timer"] = maybe(3000 + below(2)), ProviderRetryInterval = maybe(7) } }
local function add(key, entry)
	t[key] = t[key] or {}
	return push(t[key], entry)
end

local nodes = {}
for i = 1, 1 + below(4) do
	add("nodes", { push(nodes, ({ "hq", "sub", "east1", "west1" })[i]), ctimanager = maybe(false),
	               webdialer = maybe(true), description = text() })
end
local groups = some({ "Default", "g1", "g 2", "for" }, 1, 3)
each(groups, function(g) t.groups[g] = some(nodes, 1, 3) end)
local pools = some({ "p1", "p2", "p-3", "p4" }, 1, 4)
each(pools, function(p) t.pools[p] = one(groups) end)
if t.groups.Default then t.pools.Default = "Default" end

local sites, router = some({ "east", "west", "north" }, 0, 3), maybe("router", 2)
t.srst_references = { router and { router, address = maybe("192.0.2.1"), port = maybe(2001) } }
each(sites, function(s) t.sites[s] = { pools = {}, nodes = {}, apps = {} } end)
if t.sites.north then t.sites.north.location = "North Pole" end
local function place(key, member) if #sites > 0 and below(2) == 0 then push(t.sites[one(sites)][key], member) end end
local at = {}
each(pools, function(p)
	local site = maybe(one(sites), 2)
	local srst = maybe(one { true, router or true, "Use Default Gateway" }, 2)
	at[p] = site
	if site then push(t.sites[site].pools, { p, srst = srst, connection_monitor = srst and maybe(below(2) * 60) }) end
end)
each(nodes, function(n) place("nodes", n) end)

t.partitions = some({ "P", "Q", "R S" }, 0, 3)
local spaces = some({ "S", "T" }, 0, 2)
each(spaces, function(s) t.search_spaces[s] = some(t.partitions, 0, 3) end)
local function partition() return maybe(one(t.partitions), 2) end
local function space() return maybe(one(spaces), 4) end
local free = some({ "2000", "2001", "2002", "2003", "2004", "2005", "2006", "2007", "2008", "2009",
                    "2010", "2011", "\\+15550100" }, 13, 13)
local function take() local n = free[#free] free[#free] = nil return n end

local out, routes = some({ "x", "y" }, 2, 2), some({ "local", "rg2" }, 2, 2)
local trunks, gateways, ways = some({ "t1", out[1] }, 0, 2), some({ "gw1", out[2] }, 0, 2), {}
local far = some({ "127.c.0.85", "127.0.0.1:5070", "127.0.0.1", "127.0.0.2" }, 4, 4)
each(trunks, function(name, i)
	add("sip_trunks", { push(ways, name), destinations = below(6) > 0 and { far[i], maybe(far[i + 2]) },
	    pool = one(pools), transport = maybe("udp"), ping = maybe(true, 2), ping_up = maybe(30),
	    css = space(), significant_digits = maybe(below(2) * 4), prefix = digits(), description = text() })
end)
each(gateways, function(name)
	local pool = one(pools)
	add("gateways", { push(ways, name), protocol = one { "MGCP", "H.323", "mgcp" }, pool = pool,
	    location = maybe(at[pool]), channels = maybe(23), circuit = maybe("cas"), css = space(),
	    srst_patterns = maybe(some({ "9.!", "911" }, 1, 2)), description = text() })
end)
local route_groups, route_lists = some({ "rg1", routes[1] }, 0, 2), some({ "rl1", "rl2" }, 0, 2)
each(route_groups, function(g)
	add("route_groups", { g, [one { "trunks", "gateways" }] = some(ways, 0, 3), algorithm = maybe("top_down") })
end)
if #route_groups > 0 and below(2) == 0 then
	add("local_route_groups", { routes[2] })
	add("pool_route_groups", { one(pools), local_group = routes[2], route_group = one(route_groups) })
end
each(route_lists, function(l)
	add("route_lists", { l, group = one(groups), route_groups = some(route_groups, 0, 2), enabled = maybe(false) })
end)
add("route_patterns", maybe({ take(), partition = partition(), route_list = one(route_lists), urgent = maybe(true) }, 2))
add("route_patterns", maybe({ "9.!", trunk = one(trunks), discard = maybe("predot"), prefix = digits() }, 2))
add("route_patterns", maybe({ "911", gateway = one(gateways), block = maybe(true) }, 2))
add("translations", maybe({ #t.partitions > 0 and maybe("") or take(), partition = one(t.partitions), mask = "1001", css = space() }, 2))
add("park_numbers", maybe { take(), node = one(nodes), partition = partition() })
local pickup = maybe(one { "sales", "team" }, 2)
add("pickup_groups", pickup and { pickup, number = one { "7900", "7901" }, partition = partition() })

local function number(n, dn)
	n.partition, n.css, n.alerting_name, n.pickup_group = partition(), space(), text(), maybe(pickup)
	n.cfa, n.cfb, n.cfna, n.cfb_int, n.cfna_int = digits(), digits(), digits(), digits(), maybe("", 5)
	n.cfna_css, n.cfna_int_css, n.ring = space(), maybe("", 5), maybe(12)
	return dn .. (n.partition and "/" .. n.partition or "")
end
local numbers, devices, people = {}, {}, some({ "u1", "u 2", "Doe, J", "Doe", 'O\'Neil "O"' }, 0, 4)
local function line(l, dn)
	l.dn, l.display, l.label = dn, text(), text()
	l.max_calls, l.busy_trigger = maybe(2 + below(3)), maybe(1)
	push(numbers, number(l, dn))
	return l
end
local function device(key, name)
	return add(key, { push(devices, name), pool = one(pools), device_css = space(), description = text() })
end
each(some({ "SEP01", "SEP02", "SEP03" }, 1, 3), function(name)
	local d = device("phones", name)
	d.model, d.owner = one { 7960, 7961, 8845 }, maybe(one(people))
	d.sip = d.model == 8845 or maybe(true)
	d.encrypted, d.enbloc, d.cti_restricted = maybe(true, 4), maybe(true), maybe(true)
	if d.sip and not d.encrypted then
		d.transport, d.dial_rules = maybe("udp"), t.dial_rules.short and maybe("short")
		d.digest_user = maybe("d" .. name)
		d.digest_password = d.digest_user and one { "clear-text-1", "clear-text-2" }
	end
	d.lines = { line({ auto_answer = maybe("speaker"), cti_restricted = maybe(true, 6) }, take()) }
	push(d.lines, maybe(line({ index = maybe(4) }, take()), 2) or nil)
	if #d.lines == 1 then numbers[#numbers] = nil end
	-- A shared line with partial settings. Its description says that some phone has given cfb_int.
	local internal = maybe("1002", 2)
	push(d.lines, maybe({ dn = "3000", cfb = "1001", cfb_int = internal, dn_description = internal,
	                      label = text(), alerting_name = maybe("Desk", 2) }, 2))
end)
if below(3) == 0 then device("phones", one { "BARE", "bare" }).lines = false end
line(device("phones", "SEP100"), "1100").count = 1 + below(12)
each(some({ "CTI1", "CTI2" }, 0, 2), function(name)
	line(device(one { "ports", "route_points" }, name), name == "CTI1" and "5001" or "5002").cfof = digits()
end)
add("voice_mail_ports", maybe { "VM1", dn = "8001", pool = one(pools), count = 2 })
if below(3) == 0 then
	local n = add("numbers", { take() })
	push(numbers, number(n, n[1]))
end

local line_groups, hunt_list = some({ "lg1", "lg2" }, 0, 2), maybe("hl", 2)
local function without_cti(all)
	local others = {}
	for _, n in ipairs(all) do
		if not n:match "^500[12]" then push(others, n) end
	end
	return others
end
each(line_groups, function(g)
	add("line_groups", { g, members = without_cti(some(numbers, 0, 4)), busy = maybe("stop") })
end)
add("hunt_lists", hunt_list and { hunt_list, group = one(groups), line_groups = some(line_groups, 0, 2) })
add("hunt_pilots", hunt_list and { take(), hunt_list = hunt_list, cfna = digits(), max_hunt = maybe(30) })
add("voice_mail_pilots", maybe({ "8000", css = space(), default = maybe(true) }, 2))
add("unchecked", maybe { "mobility", type = "feature", reason = one { "a", "b" } })
add("unchecked", line_groups[1] and maybe { line_groups[1], type = "linegroup", reason = "a" })

local user_groups = { "Standard CTI Enabled", "Standard CCM End Users", maybe('the "staff"', 2) }
add("user_groups", user_groups[3] and { 'the "staff"', roles = some({ "Standard CTI Enabled" }, 0, 1) })
local function user(name, u)
	u.password, u.groups = one { "clear-text-1", "clear-text-2", false }, some(user_groups, 0, 3)
	u.devices = some(devices, 0, 3)
	t.users[name] = u
end
each(people, function(name) user(name, { display = text() }) end)
user("ivr", { application = maybe(true, 2) })
each(some({ "Athens", "Zurich" }, 0, 2), function(name)
	add("device_profiles", { name, lines = some(numbers, 0, 3), users = some(people, 0, 3), description = text() })
end)
add("login_services", maybe({ "EM", nodes = some(nodes, 0, 3), phones = some({ "SEP100", devices[1] }, 0, 2) }, 2))
local resources, media_groups = some({ "m1", "m2" }, 0, 2), some({ "mg1", "mg2" }, 0, 2)
each(resources, function(m) add("media_resources", { m, type = one { "bridge", "mtp" }, pool = one(pools), node = maybe(one(nodes)) }) end)
each(media_groups, function(g) add("media_groups", { g, members = some(resources, 0, 2) }) end)
add("media_lists", maybe({ "ml", groups = some(media_groups, 0, 2) }, 2))
add("directory_servers", maybe { "ldap1", tls = maybe(true) })
t.apps.desk = maybe({ user = "ivr", kind = maybe("TAPI"), ctimanagers = some(nodes, 1, 2), password = maybe("x") }, 2)
t.apps.soft = maybe { kind = "softphone", user = "ivr", ctimanagers = { "hq" }, config = { phone = one { "SEP100", "SEP01" } } }
place("apps", one { "desk", "later" })
each(some({ "1002", false }, 2, 2), function(internal, i)
	add("phones", { "SHARER" .. i, pool = pools[1], dn = "3100", cfb = "1001", cfb_int = internal or nil, dn_description = "1002" })
end)
return t
