-- Plans the `rehome admin` commands of an edit (design.h), which edit.c then runs.
-- An object has the fields of a topology, its admin type as `class`, and its key as `id`.
local edit, abilities, read_objects = ...
local commands, dependents, loaded, referrers, indexes = {}, {}, {}, {}, {}
local MAIN, HUB, NEW_DEVICES, POOL_SERVERS, SRST_PATTERN_BYTES = "main", "Hub_None", 4, 3, 50
-- No known password has this hash. The cluster's own applications need none to log in.
local NO_PASSWORD = "$argon2id$v=19$m=8,t=1,p=1$" .. ("A"):rep(22) .. "$" .. ("A"):rep(43)
local CLASSES = { server = { "node" }, site = { "location" }, pool = { "devicepool" }, application = { "application" },
	gateway = { "gateway", "siptrunk" }, device = { "phone", "port", "routepoint", "voicemailport" } }
local TITLES = { node = "server", location = "site", devicepool = "pool", port = "port", routepoint = "route point" }

local function refuse(format, ...) error(format:format(...), 0) end
-- The results of `map` that are neither false nor nil.
local function collect(list, map)
	local results = {}
	for _, item in ipairs(list or {}) do results[#results + 1] = map(item) or nil end
	return results
end
local function without(list, item) return collect(list, function(other) return other ~= item and other end) end
local function has(list, item) return #without(list, item) < #(list or {}) end
local function joined(list, more) return table.move(more, 1, #more, #(list or {}) + 1, without(list)) end
local function with(list, item) return has(list, item) and list or joined(list, { item }) end
local function counted(n, noun) return ("%d %s%s"):format(n, noun, n == 1 and "" or "s") end
local function title(o) return (TITLES[o.class] or o.title or o.class) .. " " .. o.id end
local function plain(name) return name:gsub("[^%w_.-]+", "_"):sub(1, 36) end

-- The objects whose field has or lists the value, after the commands so far.
local function having(class, field, value)
	if not loaded[class] then loaded[class], referrers[class] = read_objects(class) end
	indexes[class] = indexes[class] or {}
	local index = indexes[class][field] or {}
	for _, o in ipairs(indexes[class][field] and {} or loaded[class]) do
		for _, key in ipairs(type(o[field]) == "table" and o[field] or { o[field] }) do
			index[key] = index[key] or {}
			table.insert(index[key], o)
		end
	end
	indexes[class][field] = index
	return collect(index[value], function(o) return not o.removed and o end)
end
local function all(class) return having(class, "class", class) end
local function get(class, id) return having(class, "id", id)[1] end
local function of_kind(kind, field, value)
	local found = {}
	for _, class in ipairs(CLASSES[kind] or {}) do found = joined(found, having(class, field, value)) end
	return found
end
-- The built-in pool has no servers, and is then no part of a topology.
local function servers_of(pool) return (get("group", pool.group) or {}).nodes end
local function need(kind, name)
	local o = of_kind(kind, "id", name)[1]
	return o and (kind ~= "pool" or servers_of(o)) and o or refuse("there is no %s '%s'", kind, name)
end
local function need_site(name) return name == MAIN and name or need("site", name).id end
-- Returns what refers to the object, and the field of each.
local function users(o)
	local found, fields = {}, {}
	for _, by in ipairs(referrers[o.class]) do
		for _, user in ipairs(having(by.class, by.field, o.id)) do found[#found + 1], fields[user] = user, by.field end
	end
	return found, fields
end

local function command(verb, o, fields)
	if title(o) == "pool Default" and (verb == "remove" or fields.name) then refuse("the pool Default is built in, and must stay") end
	local second = o.class == "line" and o.index or o.local_group
	local words, names = { verb, o.class, second and o.name or o.id, second }, {}
	for name in pairs(fields or {}) do names[#names + 1] = name end
	table.sort(names)
	for _, name in ipairs(names) do
		local value = type(fields[name]) == "table" and table.concat(fields[name], ",") or tostring(fields[name])
		words = joined(words, { "--" .. name:gsub("_", "-"), name == "site" and value == MAIN and HUB or value })
		o[name], indexes[o.class] = fields[name], nil
	end
	table.insert(commands, words)
	return o
end
local function change(o, fields) return command("change", o, fields) end
local function add(class, name, fields, local_group)
	local o = { class = class, id = name, name = name, local_group = local_group }
	loaded[class], indexes[class] = joined(all(class), { o }), nil
	return command("add", o, fields)
end
-- The name if it is free, or else the first free one with a number after `stem`.
local function unused(class, name, stem)
	for n = 2, #all(class) + 2 do
		if not get(class, name) then return name end
		stem = stem or name .. "-"
		name = stem .. n
	end
end

---- Sites and servers

local function pools_at(site)
	local pools = site and having("devicepool", "site", site) or all("devicepool")
	return collect(pools, function(pool) return servers_of(pool) and pool end)
end
local function home_pool(site)
	local pools = pools_at(site)
	return collect(pools, function(pool) return having("phone", "pool", pool.id)[1] and pool end)[1] or pools[1]
end
local function srst_at(site) return collect(pools_at(site), function(pool) return pool.srst end)[1] end
-- The names of the nodes that run the service. Its field is set only if it is "false".
local function running(service, nodes) return collect(nodes, function(node) return not node[service] and node.id end) end

---- Numbers

local function plus(digits, n) return ("%0" .. #digits .. "d"):format(tonumber(digits) + n) end
local function number_plus(number, n) return (number:gsub("%d+$", function(digits) return plus(digits, n) end)) end
local function number_of(line) return get("number", line.dn .. (line.partition and "/" .. line.partition or "")) end
local function device_name(class, number)
	if class == "phone" then return "SEP" .. (("0"):rep(12) .. number:match("%d+")):sub(-12) end
	return (class == "port" and "CTIP_" or "CTIRP_") .. number:sub(-7)
end
-- The settings of the pool's first device, or else of a phone elsewhere; their highest number; and if they are its own.
local function neighbor(pool, class)
	local own, settings, highest = having(class, "pool", pool.id), nil, ""
	for _, device in ipairs(own[1] and own or joined(having("phone", "pool", pool.id), { all("phone")[1] })) do
		local line = having("line", "name", device.id)[1]
		local number = line and line.dn:find("^%+?%d+$") and #line.dn <= 16 and number_of(line)
		settings = settings or number and { partition = line.partition, css = number.css, device_css = device.device_css,
			cfur = own[1] and number.cfur, cfur_css = own[1] and number.cfur_css }
		if number and line.dn > highest then highest = line.dn end
	end
	return settings or {}, highest, own[1] and settings
end
-- The first of `count` free numbers in a row, at most `reach` after the start. Each has a free device name too.
local function free_run(class, start, count, reach)
	local taken, first = {}, 0
	for _, kind in ipairs { "number", "huntpilot", "parknumber", "translation", "routepattern", "pickupgroup", class } do
		for _, o in ipairs(all(kind)) do taken[(o.number or o.name):gsub("^\\", ""):gsub("X+$", ""):upper()] = true end
	end
	for n = 0, reach + count - 1 do
		local number = number_plus(start, n)
		if taken[number] or taken[number:sub(1, -2)] or taken[number:sub(1, -3)] or taken[device_name(class, number)] then
			first = n + 1
		end
		if first > reach or n - first + 1 == count then return first <= reach and number_plus(start, first) end
	end
end
-- A free hundred with the prefix of another number: 1000 to 8000, then 1100 to 8100, and so on.
local function free_block(class, other, count)
	for n = 0, 79 do
		local first = free_run(class, ("%s%d%d00"):format(other:sub(1, -5), n % 8 + 1, n // 8), count + 99, 0)
		if first then return first end
	end
	refuse("there is no free block of numbers; add the devices in the text")
end
local function add_devices(class, pool, count, first)
	local fields, highest, continues = neighbor(pool, class)
	first = first or continues and free_run(class, highest, count, 2000) or number_plus(free_block(class, highest, count), 1)
	fields.pool, fields.dn, fields.count = pool.id, first, count
	local names = {}
	for n = 1, count do names[n] = device_name(class, number_plus(first, n - 1)) end
	command("add", { class = class, id = names[1] }, fields)
	return names
end

local function listed(names) return table.concat(collect(names, function(name) return '"' .. name .. '", ' end)) end
-- The application's configuration with a device replaced by a list, or nil if it does not name the device.
local function replaced(app, device, names)
	local config = (app.config or ""):gsub('"([^"]*)", %["count"%] = (%d+), ', function(first, count)
		local series = {}
		for n = 1, tonumber(count) do series[n] = number_plus(first, n - 1) end
		return listed(series)
	end)
	local from, to = config:lower():find(listed { device.id:lower() }, 1, true)
	return from and config:sub(1, from - 1) .. listed(names) .. (replaced({ config = config:sub(to + 1) }, device, names)
		or config:sub(to + 1))
end

---- The dial plan

local emergency = collect(abilities.emergency, function(sample) return sample.number end)
-- What a local route group should stand for at a site: a route group with a gateway there.
local function route_group_at(site, local_group)
	local function is_here(name) return get("devicepool", need("gateway", name).pool).site == site end
	return collect(having("poolroutegroup", "local_group", local_group), function(entry)
		return collect(get("routegroup", entry.route_group).trunks, is_here)[1] and entry.route_group
	end)[1]
end
local function route(pool, local_group, group)
	local entry = collect(having("poolroutegroup", "name", pool.id), function(e) return e.local_group == local_group and e end)[1]
	if group and not entry then add("poolroutegroup", pool.id, { route_group = group }, local_group) end
	if group and entry and entry.route_group ~= group then change(entry, { route_group = group }) end
end
local function is_routed(pool) return having("poolroutegroup", "name", pool.id)[1] and pool end
local function reroute(pool)
	for _, group in ipairs(all("localroutegroup")) do
		local any = having("poolroutegroup", "local_group", group.id)[1] or {}
		route(pool, group.id, route_group_at(pool.site, group.id) or route_group_at(MAIN, group.id) or any.route_group)
	end
end
local function routes() return collect(all("routepattern"), function(p) return p.trunk and not p.block and p end) end
-- Adds the emergency numbers and then the outside patterns, as far as a router accepts them.
local function srst_patterns(patterns)
	for _, pattern in ipairs(joined(emergency, collect(routes(), function(p) return p.name:find("[X![]") and p.name end))) do
		local longer, simple = with(patterns, pattern), pattern:gsub("%[%d%-%d%]", "X"):find("^[%d*#X]%.?[%d*#X!]+$")
		if simple and #table.concat(longer, ",") <= SRST_PATTERN_BYTES then patterns = longer end
	end
	return patterns
end
local function add_list(pool, name, group)
	return add("routelist", unused("routelist", name), { group = pool.group, all_nodes = "t", route_groups = { group } }).id
end
-- The first member of the route list that the pool's emergency calls use. Adds what the dial plan lacks.
local function emergency_route(pool, phone)
	if not emergency[1] then
		local group = (all("localroutegroup")[1] or add("localroutegroup", "Local")).id
		emergency = { add("routepattern", "911", { trunk = add_list(pool, "emergency", group), urgent = "t" }).id }
		if not abilities.out then
			add("routepattern", "9.1[2-9]XXXXXXXXX", { trunk = add_list(pool, "outside", group), discard = "PreDot" })
		end
	end
	local function lists(css, p) return has((get("searchspace", css) or {}).partitions, p.partition) end
	local target = collect(routes(), function(p)
		local reached = not p.partition or lists(phone.css, p) or lists(phone.device_css, p)
		return reached and has(emergency, (p.name:gsub("%.", ""))) and p.trunk
	end)[1] or refuse("pool %s has no route pattern for emergency calls that a gateway could join", pool.id)
	if get("routelist", target) then
		return (get("routelist", target).route_groups or refuse("route list %s has no route group", target))[1]
	end
	local group = add("routegroup", unused("routegroup", plain(target)), { trunks = { target } }).id
	local list = add_list(pool, group .. "-list", group)
	for _, p in ipairs(having("routepattern", "trunk", target)) do change(p, { trunk = list }) end
	return group
end

-- Each addition returns the new object.
local additions = {}
function additions.server(site, name)
	return add("node", name or unused("node", "ccm1", "ccm"), { ctimanager = "t", site = site })
end
function additions.pool(site, name, home)
	local near = running("callmanager", joined(having("node", "site", site), site ~= MAIN and having("node", "site", MAIN) or {}))
	home, name = home or home_pool(site), name or unused("devicepool", site)
	near = home and servers_of(home) or near[1] and near or running("callmanager", all("node"))
	local group = add("group", unused("group", name), { nodes = { table.unpack(near, 1, POOL_SERVERS) } })
	local pool = add("devicepool", name, { group = group.id, site = site, srst = srst_at(site) })
	reroute(pool)
	return pool
end
function additions.site(_, name)
	local assumed = (all("location")[1] or {}).assumed
	local site = add("location", name or unused("location", "Branch1", "Branch"), { assumed = not assumed and "f" or nil })
	add_devices("phone", additions.pool(site.id, nil, home_pool(MAIN)), NEW_DEVICES)
	return site
end
function additions.gateway(site, name)
	local pool = home_pool(site) or additions.pool(site)
	local phone, number = neighbor(pool, "phone")
	local member, stem = emergency_route(pool, phone), plain(site) .. "-gw"
	local like = of_kind("gateway", "pool", pool.id)[1] or all("gateway")[1] or { css = phone.device_css or phone.css,
		significant_digits = number == "" and 4 or not number:find("+") and #number or nil }
	local gateway = add("gateway", name or unused("gateway", stem, stem), { protocol = "MGCP", pool = pool.id, answer = "t",
		css = like.css, significant_digits = like.significant_digits, prefix = like.prefix, srst_patterns = srst_patterns() })
	local group = get("routegroup", member) or get("routegroup", route_group_at(site, member))
	local fields = { trunks = with(group and group.trunks, gateway.id) }
	fields.algorithm = #fields.trunks <= 2 and "Top Down" or nil -- which makes the second a backup
	group = group and change(group, fields) or add("routegroup", unused("routegroup", plain(site)), fields)
	for _, other in ipairs(get("localroutegroup", member) and #group.trunks == 1 and pools_at() or {}) do
		local borrows = site == MAIN and not route_group_at(other.site, member)
		if other.site == site or borrows or not is_routed(other) then route(other, member, group.id) end
	end
	if get("localroutegroup", member) then route(pool, member, group.id) end
	return gateway
end
function additions.router(site)
	if site == MAIN then refuse("the main site cannot have an SRST router, because it is not behind a WAN link") end
	local srst = pools_at(site)[1] and srst_at(site)
	for _, pool in ipairs(pools_at(site)) do
		if not pool.srst then change(pool, { srst = srst or "true", site = not srst and site or nil }) end
		for _, gateway in ipairs(having("gateway", "pool", pool.id)) do
			local patterns = srst_patterns(gateway.srst_patterns)
			if patterns ~= gateway.srst_patterns then change(gateway, { srst_patterns = patterns }) end
		end
	end
	if not commands[1] then refuse(srst and "%s already has an SRST router" or "add a pool at %s first", site) end
	return { id = site, title = "an SRST router at" }
end
function additions.application(site, name)
	local pool = home_pool(site) or additions.pool(site)
	local number = free_block("routepoint", select(2, neighbor(pool, "phone")), NEW_DEVICES)
	local point = add_devices("routepoint", pool, 1, number)
	local ports = add_devices("port", pool, NEW_DEVICES, number_plus(number, 1))
	name = name or unused("application", "IVR1", "IVR")
	local user = add("applicationuser", unused("applicationuser", plain(name) .. "-user"),
		{ password_hash = NO_PASSWORD, groups = "Standard CTI Enabled", devices = joined(point, ports) })
	local nodes = joined(collect(servers_of(pool), function(node) return get("node", node) end), all("node"))
	return add("application", name, { kind = "ivr", user = user.id, site = site,
		ctimanagers = running("ctimanager", nodes)[1] or refuse("no server runs a CTIManager; add a server first"),
		config = ('return { route_point = %sports = { %s}, menus = { welcome = { say = "Thank you for calling.", '
			.. "seconds = 60, tries = 100 } } }"):format(listed(point), listed(ports)) })
end

-- Each operation returns what it has done, and the name of an object that is new.
local operations = {}
local function grow(class, pool, count)
	if type(count) ~= "number" or count % 1 ~= 0 or count < 1 or count > 1000 then refuse("the count must be 1 to 1000") end
	local last, names = table.remove(having("port", "pool", pool.id)), add_devices(class, pool, count // 1 | 0)
	for _, user in ipairs(class == "port" and last and joined(users(last), all("application")) or {}) do
		local config = replaced(user, last, joined({ last.id }, names))
		if config then change(user, { config = config }) end
		for _, name in ipairs(user.devices and names or {}) do table.insert(commands, { "add", "controlled", user.id, name }) end
	end
	return ("added %s to %s"):format(counted(count, class), title(pool))
end
function operations.add(kind)
	if kind == "phones" or kind == "ports" then return grow(kind:sub(1, -2), need("pool", edit.pool), edit.count or 1) end
	local o = (additions[kind] or refuse("a %s cannot be added", kind))(need_site(edit.site or MAIN), edit.name)
	if kind == "pool" then add_devices("phone", o, NEW_DEVICES) end
	return ("added %s %s"):format(o.title or kind, o.id), o.id
end

function operations.servers(kind, name)
	local o, names, service = need(kind, name), edit.servers, ({ pool = "CallManager", application = "CTIManager" })[kind]
	if not service then refuse("only pools and applications list servers") end
	if type(names) ~= "table" or not names[1] then refuse("%s needs at least one server", title(o)) end
	if kind == "pool" and #names > POOL_SERVERS then refuse("a pool can have at most three servers; remove one first") end
	local old, group = o.ctimanagers or servers_of(o), get("group", o.group)
	local added = collect(names, function(node) return not has(old, node) and need("server", node).id end)
	local gone = collect(old, function(node) return not has(names, node) and node end)
	for _, node in ipairs(names) do
		if #without(names, node) < #names - 1 then refuse("%s would list %s twice", title(o), node) end
		if has(added, node) and get("node", node)[service:lower()] then refuse("%s does not run a %s", node, service) end
	end
	local function shares(user) return user ~= o and not (user.class == "routelist" and user.all_nodes) end
	local function equal(other) return listed(other.nodes) == listed(names) and other end
	if kind == "application" then
		change(o, { ctimanagers = names })
	elseif group and group.id ~= "Default" and not collect(users(group), shares)[1] then
		change(group, { nodes = names })
	else
		change(o, { group = (collect(all("group"), equal)[1] or add("group", unused("group", o.id), { nodes = names })).id })
	end
	return (added[1] and "added " .. table.concat(added, " and ") .. " to "
		or gone[1] and "removed " .. table.concat(gone, " and ") .. " from " or "reordered the servers of ") .. title(o)
end

local function release(o)
	if o and o.id ~= "Default" and o.id ~= "Use Default Gateway" and not users(o)[1] then command("remove", o).removed = true end
end

-- After an import, a server is at a site only while that has pools, and a name that is in the server's.
local function pin_servers(site)
	for _, node in ipairs((get("location", site) or {}).assumed and having("node", "site", site) or {}) do
		change(node, { site = site })
	end
end

function operations.move(kind, name)
	local o, site = need(kind, name), need_site(edit.site)
	if not o.site then refuse("only servers, pools and applications can move") end
	if o.site == site then refuse("%s is there already", title(o)) end
	if kind == "server" and site == MAIN and all("location")[1].assumed then -- its name would put it back
		for _, other in ipairs(all("location")) do pin_servers(other.id) end
		change(all("location")[1], { assumed = "f" })
	end
	local srst, gateways = get("srst", o.srst), kind == "pool" and of_kind("gateway", "pool", o.id)
	if gateways and not pools_at(o.site)[2] then pin_servers(o.site) end
	change(o, { site = site, srst = gateways and (srst_at(site) or "") or nil })
	-- A pool without a location is at that of its devices.
	for _, device in ipairs(gateways and site == MAIN and joined(gateways, of_kind("device", "pool", o.id)) or {}) do
		change(device, { location = HUB })
	end
	if gateways and not gateways[1] then reroute(o) end
	release(srst)
	return ("moved %s to %s"):format(title(o), site == MAIN and "the main site" or site)
end

local NAMED_AFTER = { pool = { "group", "routegroup", "gateway" }, site = { "devicepool", "group", "routegroup", "gateway", "srst" } }
function operations.rename(kind, old)
	if kind == "router" then refuse("a router has the name of its site; rename the site") end
	local o, new = need(kind, old), edit.to or refuse("the new name is missing")
	if kind == "site" then pin_servers(old) end
	change(o, { name = new, user = kind == "application" and not o.user and old or nil, site = kind == "server" and o.site or nil })
	for _, app in ipairs(kind == "device" and all("application") or {}) do
		if replaced(app, o, { new }) then change(app, { config = replaced(app, o, { new }) }) end
	end
	for _, class in ipairs(NAMED_AFTER[kind] or {}) do
		local spell = (class == "devicepool" or class == "group") and tostring or plain
		for _, other in ipairs(all(class)) do
			local stem = other.id:gsub("%-gw%d*$", ""):gsub(":srst$", ""):gsub(kind == "site" and "%-%d+$" or "^$", "")
			local name = spell(new) .. other.id:sub(#stem + 1)
			if stem:lower() == spell(old):lower() and stem ~= "Default" and not get(class, name) then change(other, { name = name }) end
		end
	end
	return ("renamed %s to %s"):format(title(o), new), new
end

---- Removal

local GLUE = { "line", "poolroutegroup", "routegroup", "routelist", "mediagroup" }
local LAST_SERVER = "the last server that runs a %s cannot be removed"
local discard, device_counts, gone_numbers = nil, {}, {}
local function report(o, fate)
	local phones = o.class == "devicepool" and #having("phone", "pool", o.id) or 0
	if has(CLASSES.device, o.class) then
		device_counts[o.class] = (device_counts[o.class] or 0) + 1
	elseif not has(GLUE, o.class) then
		dependents = with(dependents, title(o) .. (phones > 0 and ", with " .. counted(phones, "phone") or "") .. (fate or ""))
	end
	return o
end
-- Takes an object out of a list. An owner that has no other server gets one, and empty glue goes.
local function detach(o, user, field)
	if field == "devices" then return table.insert(commands, { "remove", "controlled", user.id, o.id }) end
	local rest, service = without(user[field], o.id), user.class == "application" and "CTIManager" or "CallManager"
	if o.class == "node" then
		rest[1] = rest[1] or running(service:lower(), all("node"))[1] or refuse(LAST_SERVER, service)
	end
	for _, affected in ipairs(user.class == "group" and users(user) or { user }) do
		report(affected, o.class == "node" and ", which would use " .. table.concat(rest, " and ") or ", which would get smaller")
	end
	return (rest[1] or not has(GLUE, user.class)) and change(user, { [field] = rest }) or discard(user)
end
local function discard_user(user)
	if not user or having("application", "user", user.id)[1] or get("application", user.id) then return end
	discard(user)
	for _, device in ipairs(collect(user.devices, function(name) return get("port", name) or get("routepoint", name) end)) do
		if not collect(users(device), function(other) return other.devices end)[1] then discard(report(device)) end
	end
end
-- Removes an object, after what refers to it and before the glue that only it used.
function discard(o)
	o.removed = true
	for _, app in ipairs(has(CLASSES.device, o.class) and all("application") or {}) do
		local config = replaced(app, o, {})
		local lacks_devices = config and (config:find('"%] = [%[}]') or config:find("= { }"))
		if lacks_devices then discard(report(app)) elseif config then change(app, { config = config }).shrunk = true end
	end
	local found, fields = users(o)
	for n = #found, 1, -1 do -- a site's pools go before its servers
		local user, field = found[n], fields[found[n]]
		if not user.removed then
			if type(user[field]) == "table" then detach(o, user, field)
			elseif field == "location" then change(user, { location = HUB })
			else discard(report(user)) end
		end
	end
	command("remove", o)
	if o.class == "devicepool" then collect({ get("group", o.group), get("srst", o.srst) }, release) end
	if o.class == "application" then discard_user(get("applicationuser", o.user or o.id)) end
	if o.class == "line" and not having("line", "dn", o.dn)[1] then
		gone_numbers[o.dn] = true
		discard(number_of(o))
	end
end
local function clear_forwards()
	for _, number in ipairs(next(gone_numbers) and all("number") or {}) do
		local fields = {}
		for field, to in pairs(number) do
			if field:find("^cf") and gone_numbers[to] then fields[field] = "" end
		end
		if next(fields) and change(number, fields) then dependents = with(dependents, "the forwards of other numbers") end
	end
end

function operations.remove(kind, name)
	if kind == "router" then
		for _, pool in ipairs(srst_at(need_site(name)) and pools_at(name) or refuse("%s has no SRST router", name)) do
			local srst = get("srst", pool.srst)
			change(pool, { srst = "" })
			release(srst)
		end
		return "removed the SRST router at " .. name
	end
	local o, routed = need(kind, name), collect(pools_at(), is_routed)
	if kind == "pool" and not pools_at(o.site)[2] then pin_servers(o.site) end
	discard(o)
	if not running("callmanager", all("node"))[1] then refuse(LAST_SERVER, "CallManager") end
	clear_forwards()
	for _, pool in ipairs(routed) do
		if not pool.removed and not is_routed(pool) then reroute(pool) end
	end
	for _, app in ipairs(loaded.application and having("application", "shrunk", true) or {}) do report(app, ", which would lose devices") end
	for _, class in ipairs(kind == "site" and without(CLASSES.device, "phone") or CLASSES.device) do
		if device_counts[class] then dependents = with(dependents, counted(device_counts[class], TITLES[class] or loaded[class][1].title)) end
	end
	return "removed " .. title(o)
end

function operations.admin()
	commands = type(edit.commands) == "table" and edit.commands or refuse("the commands are missing")
	return "ran " .. counted(#commands, "command")
end

local name = edit.op == "add" and edit.name or edit.to
if name and (type(name) ~= "string" or not name:find("^[^%s-]") or name:find("%s$") or name:find("%c")) then
	refuse("a name cannot be empty, begin with a hyphen or a blank, or end with a blank")
end
if edit.kind == "site" and (edit.name == MAIN or name and name:lower() == MAIN) then
	refuse("'main' stands for the main site, which cannot be added, renamed or removed")
end
local done, new = (operations[edit.op] or refuse("there is no edit '%s'", edit.op))(edit.kind, edit.name)
local function quoted(word) return "'" .. tostring(word):gsub("'", [['"'"']]) .. "'" end
return collect(commands, function(words) return table.concat(collect(words, quoted), " ") end), commands, done, dependents, new
