-- Plans the `rehome admin` commands of an edit; see design.h. It reads the database, and edit.c runs the commands.
-- An object has the fields of a topology, its admin type as `class`, and its key as `id`.
local edit, abilities, read_objects, configuration = ...
local result, loaded, referrers, indexes = { commands = {}, dependents = {} }, {}, {}, {}
local MAIN, NEW_DEVICES, POOL_SERVERS, SRST_PATTERN_BYTES = "main", 4, 3, 50
-- No password has this hash. The cluster's own applications log in without one.
local NO_PASSWORD = "$argon2id$v=19$m=8,t=1,p=1$" .. ("A"):rep(22) .. "$" .. ("A"):rep(43)
local CLASSES = { server = { "node" }, site = { "location" }, router = { "location" }, pool = { "devicepool" },
	application = { "application" }, gateway = { "gateway", "siptrunk" },
	device = { "phone", "port", "routepoint", "voicemailport" } }
local TITLES = { node = "server", devicepool = "pool", siptrunk = "trunk", routepoint = "route point",
	voicemailport = "voice mail port", routepattern = "route pattern", parknumber = "park number",
	linegroup = "line group", mediaresource = "media resource", number = "a forward of", location = "site" }

local function refuse(format, ...) error(format:format(...), 0) end

local function filter(list, test)
	local kept = {}
	for _, item in ipairs(list or {}) do kept[#kept + 1] = test(item) or nil end
	return kept
end
local function without(list, item) return filter(list, function(other) return other ~= item and other end) end
local function has(list, item) return #without(list, item) < #(list or {}) end
local function with(list, item) return table.move({ item }, 1, 1, #without(list, item) + 1, without(list, item)) end

-- The objects whose field has or lists the value, after the commands so far.
local function having(class, field, value)
	if not loaded[class] then
		loaded[class], referrers[class] = read_objects(class)
		for _, o in ipairs(has({ "devicepool", "application" }, class) and loaded[class] or {}) do o.site = o.site or MAIN end
	end
	indexes[class] = indexes[class] or {}
	local index = indexes[class][field] or {}
	for _, o in ipairs(indexes[class][field] and {} or loaded[class]) do
		for _, key in ipairs(type(o[field]) == "table" and o[field] or { o[field] }) do
			index[key] = index[key] or {}
			table.insert(index[key], o)
		end
	end
	indexes[class][field] = index
	return filter(index[value], function(o) return not o.removed and o end)
end
local function all(class) return having(class, "class", class) end
local function get(class, id) return having(class, "id", id)[1] end
local function of_kind(kind, field, value)
	local found = {}
	for _, class in ipairs(CLASSES[kind] or refuse("there is no kind of object '%s'", kind)) do
		for _, o in ipairs(having(class, field, value)) do found[#found + 1] = o end
	end
	return found
end
local function need(kind, name) return of_kind(kind, "id", name)[1] or refuse("there is no %s '%s'", kind, name) end
local function users(o)
	local found = {}
	for _, by in ipairs(referrers[o.class]) do
		for _, user in ipairs(having(by[1], by[2], o.id)) do found[#found + 1] = { user, by[2] } end
	end
	return found
end

local function command(verb, o, fields)
	local second = o.class == "line" and o.index or o.local_group
	local words, names = { verb, o.class, second and o.name or o.id, second }, {}
	for name in pairs(fields or {}) do names[#names + 1] = name end
	table.sort(names)
	for _, name in ipairs(names) do
		local value = type(fields[name]) == "table" and table.concat(fields[name], ",") or tostring(fields[name])
		words[#words + 1] = "--" .. name:gsub("_", "-")
		words[#words + 1] = name == "site" and value == MAIN and "Hub_None" or value
		o[name], indexes[o.class] = fields[name], nil
	end
	table.insert(result.commands, words)
	return o
end
local function change(o, fields) return command("change", o, fields) end
local function add(class, name, fields, local_group)
	local o = { class = class, id = name, name = name, local_group = local_group }
	all(class)
	table.insert(loaded[class], o)
	indexes[class] = nil
	return command("add", o, fields)
end

-- The first free name of: base, base-2 and so on. A base that needs a number has no separator.
local function unused(class, base, separator, first)
	for n = 1, 1 << 30 do
		local name = n == 1 and not first and base or base .. (separator or "-") .. n
		if not get(class, name) then return name end
	end
end
local function plain(name) return name:gsub("[^%w_.-]+", "_"):sub(1, 36) end

-- Sites, servers and numbers

local function site_of(o) return o.pool and get("devicepool", o.pool).site or o.site end
local function servers_of(pool) return (get("group", pool.group) or {}).nodes end
local function pools_at(site)
	local pools = site and having("devicepool", "site", site) or all("devicepool")
	return filter(pools, function(pool) return servers_of(pool) and pool end)
end
local function home_pool(site)
	local pools = pools_at(site)
	return filter(pools, function(pool) return having("phone", "pool", pool.id)[1] and pool end)[1] or pools[1]
end
local function srst_at(site) return filter(pools_at(site), function(pool) return pool.srst end)[1] end
-- The servers that run the service, beginning with the preferred ones. A service is "false" or not set.
local function running(service, preferred)
	local names = filter(preferred, function(node) return not node[service] and node.id end)
	for _, node in ipairs(all("node")) do
		if not node[service] and not has(names, node.id) then names[#names + 1] = node.id end
	end
	return names
end

-- The settings that most phones of the pool have, or else of the cluster, and the pool's highest number.
local function neighbor(pool, class)
	local own, counts, best, last = having(class, "pool", pool.id), {}, {}, ""
	for _, device in ipairs(own[1] and own or having("phone", "pool", (home_pool(MAIN) or pool).id)) do
		local line = having("line", "name", device.id)[1] or {}
		local number = get("number", (line.dn or "") .. (line.partition and "/" .. line.partition or ""))
		if number and line.dn:find("^%+?%d+$") and #line.dn <= 16 then
			local key = ("%s/%s/%s"):format(line.partition, number.css, device.device_css)
			counts[key], last = (counts[key] or 0) + 1, line.dn > last and line.dn or last
			if counts[key] >= (counts[best] or 0) then
				best = { partition = line.partition, css = number.css, device_css = device.device_css,
					cfur = own[1] and number.cfur, cfur_css = own[1] and number.cfur_css }
				counts[best] = counts[key]
			end
		end
	end
	return best, last, own[1] and last ~= ""
end
local function plus(number, n)
	local sign, digits = number:match("^(%+?)(%d+)$")
	return sign .. ("%0" .. #digits .. "d"):format(tonumber(digits) + n)
end
local function device_name(class, number)
	local digits = (("0"):rep(12) .. number:match("%d+")):sub(-12)
	return class == "phone" and "SEP" .. digits or (class == "port" and "CTIP_" or "CTIRP_") .. number:sub(-7)
end
local function is_free(number)
	for _, class in ipairs { "number", "huntpilot", "parknumber", "translation", "routepattern" } do
		for wild = 0, 3 do
			local pattern = number:sub(1, -1 - wild) .. ("X"):rep(wild)
			if having(class, "name", pattern)[1] or having(class, "name", "\\" .. pattern)[1] then return false end
		end
	end
	return not (having("pickupgroup", "number", number)[1] or get("phone", device_name("phone", number))
		or get("port", device_name("port", number)) or get("routepoint", device_name("routepoint", number)))
end
-- The first of `count` free numbers in a row, if one is within `reach` of the start.
local function free_run(start, count, reach)
	local first = 0
	for n = 0, reach + count - 1 do
		if not is_free(plus(start, n)) then first = n + 1 elseif n - first + 1 == count then return plus(start, first) end
	end
end
-- A free hundred: 1000 to 8000, then 1100 to 8100 and so on, behind the prefix of another number.
local function free_block(other, count)
	for n = 0, 79 do
		local first = free_run(("%s%d%d00"):format(other:sub(1, -5), n % 8 + 1, n // 8), count < 100 and 100 or count + 1, 0)
		if first then return first end
	end
	refuse("there is no free block of %d numbers; add the devices in the text", count)
end
local function add_devices(class, pool, count, first)
	local fields, last, continues = neighbor(pool, class)
	first = first or continues and free_run(last, count, 2000) or plus(free_block(last, count), 1)
	fields.pool, fields.dn, fields.count = pool.id, first, count
	local names = {}
	for n = 1, count do names[n] = device_name(class, plus(first, n - 1)) end
	command("add", { class = class, id = names[1] }, fields)
	return names
end

-- Lets `replace` map each device that an application's configuration names to a list of names.
-- Returns the new text if that has changed anything, and whether the application is still complete.
local function reconfigured(app, replace)
	local config, changed = app.config and configuration(app.config), false
	config = config and load(config, app.id, "t", {})()
	local function visit(t)
		local names = {}
		for n = 1, t.count and type(t[1]) == "string" and t.count or #t do
			local name = t.count and t[1]:gsub("%d+$", function(digits) return plus(digits, n - 1) end) or t[n]
			local new = replace(name, t == config.ports) or { name }
			changed = changed or new[1] ~= name or #new > 1
			table.move(new, 1, #new, #names + 1, names)
		end
		for key, value in pairs(t) do
			if type(key) == "string" and key ~= "count" then
				names[key] = (key == "menus" or type(value) == "boolean") and value
					or type(value) == "table" and visit(value) or (visit { value })[1]
			end
		end
		return names
	end
	local new = config and visit(config)
	return changed and configuration(new),
		changed and (new.route_point or not config.route_point) and (not new.ports or new.ports[1])
end

-- The dial plan

local function is_emergency(pattern)
	return has(filter(abilities.emergency, function(n) return n.number end), (pattern.name:gsub("%.", "")))
end
-- The route group that serves a site for a local route group: one with a gateway there, or else the main site's.
local function route_group_at(site, local_group, strict)
	local entries = having("poolroutegroup", "local_group", local_group)
	return filter(entries, function(entry)
		return filter(get("routegroup", entry.route_group).trunks, function(name)
			return site_of(need("gateway", name)) == site and entry.route_group
		end)[1]
	end)[1] or not strict and (route_group_at(MAIN, local_group, true) or (entries[1] or {}).route_group)
end
local function entry_of(pool, local_group)
	return filter(having("poolroutegroup", "name", pool.id), function(e) return e.local_group == local_group and e end)[1]
end
local function route(pool, local_group, group)
	local entry = entry_of(pool, local_group)
	if group and not entry then add("poolroutegroup", pool.id, { route_group = group }, local_group) end
	if group and entry and entry.route_group ~= group then change(entry, { route_group = group }) end
end
local function reroute(pool)
	for _, group in ipairs(all("localroutegroup")) do route(pool, group.id, route_group_at(pool.site, group.id)) end
end
-- Adds the emergency numbers and then the outside patterns, as far as they fit.
local function srst_patterns(patterns)
	local wanted = filter(abilities.emergency, function(n) return n.number end)
	for _, p in ipairs(all("routepattern")) do
		if p.trunk and not p.block and (p.urgent and p.new or p.name:find("[X![]")) then wanted[#wanted + 1] = p.name end
	end
	for _, pattern in ipairs(wanted) do
		local longer = with(patterns, pattern)
		if not has(patterns, pattern) and #table.concat(longer, ",") <= SRST_PATTERN_BYTES then patterns = longer end
	end
	return patterns
end
local function add_route(pool, name, members)
	return add("routelist", unused("routelist", name), { group = pool.group, all_nodes = "t", route_groups = members }).id
end
-- The first member of the route list that the pool's emergency calls use. Adds what the dial plan lacks.
local function emergency_route(pool)
	local phone, routes = neighbor(pool, "phone"), filter(all("routepattern"), function(p) return p.trunk and p end)
	local function reachable(p)
		local function lists(css) return has((get("searchspace", css) or {}).partitions, p.partition) end
		return (not p.partition or lists(phone.css) or lists(phone.device_css)) and p
	end
	local pattern = filter(routes, function(p) return is_emergency(p) and reachable(p) end)[1]
	if not pattern and not abilities.emergency then
		local members = { (all("localroutegroup")[1] or add("localroutegroup", "Local")).id }
		pattern = add("routepattern", "911", { trunk = add_route(pool, "emergency", members), urgent = "t" })
		pattern.new = true
		if not abilities.out then
			add("routepattern", "9.1[2-9]XXXXXXXXX", { trunk = add_route(pool, "outside", members), discard = "PreDot" })
		end
	end
	local target = (pattern or filter(routes, reachable)[1] or routes[1] or {}).trunk
	if not target then refuse("no route pattern leads out of the cluster; add one in the text") end
	local list = get("routelist", target)
	if list then return (list.route_groups or refuse("route list '%s' has no route group", target))[1] end
	local group = add("routegroup", unused("routegroup", plain(target)), { trunks = { target } })
	list = add_route(pool, plain(target) .. "-list", { group.id })
	for _, p in ipairs(having("routepattern", "trunk", target)) do change(p, { trunk = list }) end
	return group.id
end

-- Additions. Each returns the name of the new object.

local additions = {}
function additions.server(site, name)
	return add("node", name or unused("node", "ccm", "", true), { ctimanager = "t", site = site }).id
end
function additions.pool(site, name, home)
	home, name = home or home_pool(site), name or unused("devicepool", site)
	local near = table.move(having("node", "site", MAIN), 1, POOL_SERVERS, #having("node", "site", site) + 1,
		having("node", "site", site))
	local nodes = {}
	for _, node in ipairs(running("callmanager", near)) do nodes = #nodes < POOL_SERVERS and with(nodes, node) or nodes end
	local group = home and home.group or add("group", unused("group", name), { nodes = nodes }).id
	local pool = add("devicepool", name, { group = group, site = site, srst = srst_at(site) })
	reroute(pool)
	add_devices("phone", pool, NEW_DEVICES)
	return name
end
function additions.site(_, name)
	local sites = all("location")
	name = add("location", name or unused("location", "Branch", "", true), { assumed = not (sites[1] or {}).assumed and "f" or nil }).id
	additions.pool(name, nil, home_pool(MAIN))
	return name
end
function additions.gateway(site, name)
	local pool = home_pool(site) or get("devicepool", additions.pool(site))
	local member, like = emergency_route(pool), all("gateway")[1] or all("siptrunk")[1]
	local phone, number = neighbor(pool, "phone")
	like = of_kind("gateway", "pool", pool.id)[1] or like
		or { css = phone.device_css or phone.css, significant_digits = not number:find("+") and (number == "" and 4 or #number) or nil }
	name = add("gateway", name or unused("gateway", plain(site) .. "-gw", ""), { protocol = "MGCP", pool = pool.id, answer = "t",
		css = like.css, significant_digits = like.significant_digits, prefix = like.prefix, srst_patterns = srst_patterns() }).id
	local group = get("routegroup", member) or get("routegroup", route_group_at(site, member, true))
	if group then
		change(group, { trunks = with(group.trunks, name), algorithm = #(group.trunks or {}) < 2 and "Top Down" or nil })
	else
		group = add("routegroup", unused("routegroup", plain(site)), { trunks = { name }, algorithm = "Top Down" })
	end
	for _, other in ipairs(get("localroutegroup", member) and pools_at() or {}) do
		local borrows = site == MAIN and not route_group_at(other.site, member, true)
		if other.site == site or borrows or not entry_of(other, member) then route(other, member, group.id) end
	end
	return name
end
function additions.router(site)
	if site == MAIN then refuse("the main site cannot have an SRST router, because it is not behind a WAN link") end
	if not pools_at(site)[1] then refuse("site '%s' has no phones for a router to serve; add a pool first", site) end
	local srst = srst_at(site)
	for _, pool in ipairs(pools_at(site)) do
		if not pool.srst then change(pool, { srst = srst or "true", site = not srst and site or nil }) end
		for _, gateway in ipairs(having("gateway", "pool", pool.id)) do
			local patterns = srst_patterns(gateway.srst_patterns)
			if patterns ~= gateway.srst_patterns then change(gateway, { srst_patterns = patterns }) end
		end
	end
	return result.commands[1] and site or refuse("site '%s' already has an SRST router", site)
end
function additions.application(site, name)
	local pool = home_pool(site) or get("devicepool", additions.pool(site))
	-- The phones of a new pool take the first free block.
	local number = free_block(select(2, neighbor(pool, "phone")), NEW_DEVICES)
	local point = add_devices("routepoint", pool, 1, number)[1]
	local ports = add_devices("port", pool, NEW_DEVICES, plus(number, 1))
	name = name or unused("application", "IVR", "", true)
	local user = add("applicationuser", unused("applicationuser", plain(name) .. "-user"),
		{ password_hash = NO_PASSWORD, groups = "Standard CTI Enabled", devices = with(ports, point) })
	local config = { route_point = point, ports = ports, menus = { welcome = { say = "Thank you for calling.", seconds = 60, tries = 100 } } }
	local server = running("ctimanager", filter(servers_of(pool), function(node) return get("node", node) end))[1]
	return add("application", name, { kind = "ivr", user = user.id, site = site, config = configuration(config),
		ctimanagers = server or refuse("no server runs a CTIManager; add a server first") }).id
end

local operations = {}
local function need_site(name) return name == MAIN and name or need("site", name).id end
local function counted(n, title) return ("%d %s%s"):format(n, title, n == 1 and "" or "s") end
local function title(o) return (TITLES[o.class] or o.class) .. " " .. o.id end

local function grow(class)
	local pool, count = need("pool", edit.pool), edit.count or 1
	if type(count) ~= "number" or count % 1 ~= 0 or count < 1 or count > 1000 then refuse("the count must be 1 to 1000") end
	local last = table.remove(class == "port" and having("port", "pool", pool.id) or {})
	local names = add_devices(class, pool, count)
	for _, use in ipairs(last and users(last) or {}) do
		for _, name in ipairs(use[2] == "devices" and names or {}) do
			table.insert(result.commands, { "add", "controlled", use[1].id, name })
		end
	end
	for _, app in ipairs(last and all("application") or {}) do
		local config = reconfigured(app, function(name, is_port) return is_port and name == last.id and { name, table.unpack(names) } end)
		if config then change(app, { config = config }) end
	end
	return ("added %s to pool %s"):format(counted(count, class), pool.id)
end
function operations.add()
	if edit.kind == "phones" or edit.kind == "ports" then return grow(edit.kind:sub(1, -2)) end
	local addition = additions[edit.kind] or refuse("there is no kind of object '%s' to add", edit.kind)
	result.object = addition(need_site(edit.site or MAIN), edit.name)
	return ("added %s %s"):format(edit.kind == "router" and "an SRST router at" or edit.kind, result.object)
end

-- Changes

function operations.servers()
	local o, names = need(edit.kind, edit.name), edit.servers
	if o.class ~= "devicepool" and o.class ~= "application" then refuse("only pools and applications list servers") end
	if type(names) ~= "table" or not names[1] then refuse("%s needs at least one server", title(o)) end
	if o.class == "devicepool" and #names > POOL_SERVERS then refuse("a pool can have at most three servers; remove one first") end
	local old, service = o.ctimanagers or servers_of(o), o.class == "devicepool" and "CallManager" or "CTIManager"
	for _, name in ipairs(names) do
		if need("server", name)[service:lower()] and not has(old, name) then refuse("%s does not run a %s", name, service) end
		if #without(names, name) < #names - 1 then refuse("%s lists %s twice", title(o), name) end
	end
	local group = get("group", o.group)
	if o.class == "application" then
		change(o, { ctimanagers = names })
	elseif group and group.id ~= "Default" and #filter(users(group), function(use) return not (use[1].class == "routelist" and use[1].all_nodes) end) == 1 then
		change(group, { nodes = names })
	else
		group = filter(all("group"), function(g) return table.concat(g.nodes or {}, ",") == table.concat(names, ",") and g end)[1]
		change(o, { group = (group or add("group", unused("group", o.id), { nodes = names })).id })
	end
	local added = filter(names, function(name) return not has(old, name) and name end)
	local gone = filter(old, function(name) return not has(names, name) and name end)
	return added[1] and ("added %s to %s"):format(table.concat(added, " and "), title(o))
		or gone[1] and ("removed %s from %s"):format(table.concat(gone, " and "), title(o))
		or "reordered the servers of " .. title(o)
end

local discard
local function release(o) if o and o.id ~= "Default" and o.id ~= "Use Default Gateway" and not users(o)[1] then discard(o) end end

function operations.move()
	local o, site = need(edit.kind, edit.name), need_site(edit.site)
	if not has({ "server", "pool", "application" }, edit.kind) then refuse("only servers, pools and applications can move") end
	if o.site == site then refuse("%s is already at %s", title(o), site) end
	local srst, first = get("srst", o.srst), all("location")[1]
	if o.class == "node" and site == MAIN and first.assumed then -- its name would put it back
		for _, node in ipairs(without(all("node"), o)) do change(node, { site = node.site }) end
		change(first, { assumed = "f" })
	end
	change(o, { site = site, srst = o.class == "devicepool" and (srst_at(site) or "") or nil })
	if o.class == "devicepool" then
		-- A pool without a location is at that of its devices.
		for _, device in ipairs(site == MAIN and of_kind("device", "pool", o.id) or {}) do change(device, { location = "Hub_None" }) end
		for _, gateway in ipairs(of_kind("gateway", "pool", o.id)) do
			if gateway.location then change(gateway, { location = "Hub_None" }) end
		end
		if not of_kind("gateway", "pool", o.id)[1] then reroute(o) end
		release(srst)
	end
	return ("moved %s to %s"):format(title(o), site == MAIN and "the main site" or site)
end

function operations.rename()
	if edit.kind == "router" then refuse("a router has the name of its site; rename the site") end
	local o, old, new = need(edit.kind, edit.name), edit.name, edit.to or refuse("the new name is missing")
	for _, node in ipairs(o.class == "location" and o.assumed and having("node", "site", old) or {}) do change(node, { site = old }) end
	change(o, { name = new, user = o.class == "application" and not o.user and old or nil, site = o.class == "node" and o.site or nil })
	for _, app in ipairs(edit.kind == "device" and all("application") or {}) do
		local config = reconfigured(app, function(name) return name == old and { new } end)
		if config then change(app, { config = config }) end
	end
	local followers = { pool = { "group", "routegroup", "gateway" }, site = { "devicepool", "group", "routegroup", "gateway", "srst" } }
	for _, class in ipairs(followers[edit.kind] or {}) do
		local spell = (class == "devicepool" or class == "group") and tostring or plain
		for _, other in ipairs(all(class)) do
			local prefix = spell(old)
			local suffix = other.id:sub(1, #prefix):lower() == prefix:lower() and other.id:sub(#prefix + 1)
			if suffix and (suffix == "" or suffix == ":srst" or suffix:find("^%-gw%d*$") or edit.kind == "site" and suffix:find("^%-%d+$"))
				and not get(class, spell(new) .. suffix) and other.id ~= "Default" then
				change(other, { name = spell(new) .. suffix })
			end
		end
	end
	result.object = new
	return ("renamed %s to %s"):format(title(o), new)
end

-- Removal

local GLUE = { "line", "poolroutegroup", "group", "routegroup", "routelist", "mediagroup" }
local tally = {}
local function report(o, fate)
	local phones = o.class == "devicepool" and #having("phone", "pool", o.id) or 0
	if has(GLUE, o.class) then return end
	result.dependents = with(result.dependents, title(o) .. (phones > 0 and ", with " .. counted(phones, "phone") or "") .. (fate or ""))
end
local function discard_dependent(o)
	if o.removed then return end
	if has(CLASSES.device, o.class) then tally[o.class] = (tally[o.class] or 0) + 1 else report(o) end
	discard(o)
end
-- Takes an object out of a list. An owner that has no other server gets one, and an empty route goes.
local function detach(o, user, field)
	local rest = field ~= "devices" and without(user[field], o.id)
	if not rest then return table.insert(result.commands, { "remove", "controlled", user.id, o.id }) end
	if o.class == "node" then
		local service = user.class == "application" and "CTIManager" or "CallManager"
		rest[1] = rest[1] or running(service:lower())[1] or refuse("no other server runs a %s for %s", service, title(user))
		for _, use in ipairs(user.class == "group" and users(user) or { { user } }) do
			report(use[1], ", which would use " .. table.concat(rest, " and "))
		end
	elseif rest[1] or not has(GLUE, user.class) then
		report(user, ", which would lose " .. o.id)
	else
		return discard(user)
	end
	change(user, { [field] = rest })
end
local function discard_number(number)
	for _, field in ipairs { "cfa", "cfb", "cfb_int", "cfna", "cfna_int", "cfur", "cfur_int", "cfof" } do
		for _, other in ipairs(having("number", field, (number.name:gsub("^\\", "")))) do
			result.dependents = with(result.dependents, "the forwards to " .. number.name)
			change(other, { [field] = "" })
		end
	end
	discard(number)
end
-- Removes the object, after what refers to it and before the glue that only it used.
function discard(o)
	if o.removed then return end
	o.removed = true
	for _, app in ipairs(has(CLASSES.device, o.class) and all("application") or {}) do
		local config, complete = reconfigured(app, function(name) return name == o.id and {} end)
		if complete then report(change(app, { config = config }), ", which would lose devices") elseif config then discard_dependent(app) end
	end
	for _, use in ipairs(users(o)) do
		local user, field = use[1], use[2]
		if type(user[field]) == "table" and not user.removed then detach(o, user, field)
		elseif field == "location" and not user.removed then change(user, { location = "Hub_None" })
		else discard_dependent(user) end
	end
	command("remove", o)
	if o.class == "devicepool" then
		release(get("group", o.group))
		release(get("srst", o.srst))
	elseif o.class == "line" and not filter(having("line", "dn", o.dn), function(l) return l.partition == o.partition end)[1] then
		discard_number(get("number", o.dn .. (o.partition and "/" .. o.partition or "")))
	elseif o.class == "application" then
		local user = get("applicationuser", o.user or o.id)
		if not user or having("application", "user", user.id)[1] or get("application", user.id) then return end
		discard(user)
		for _, name in ipairs(user.devices or {}) do
			local device = get("port", name) or get("routepoint", name)
			if device and not filter(users(device), function(use) return use[2] == "devices" end)[1] then discard_dependent(device) end
		end
	end
end

function operations.remove()
	if edit.name == MAIN and CLASSES[edit.kind] and CLASSES[edit.kind][1] == "location" then refuse("the main site cannot be removed") end
	local o = need(edit.kind, edit.name)
	if edit.kind == "router" then
		for _, pool in ipairs(srst_at(o.id) and pools_at(o.id) or refuse("site '%s' has no SRST router", o.id)) do
			local srst = get("srst", pool.srst)
			change(pool, { srst = "" })
			release(srst)
		end
		return "removed the SRST router at " .. o.id
	end
	if o.class == "node" and not without(running("callmanager"), o.id)[1] then refuse("the last server that runs a CallManager cannot be removed") end
	local routed = filter(pools_at(), function(pool) return having("poolroutegroup", "name", pool.id)[1] and pool end)
	discard(o)
	for _, pool in ipairs(routed) do
		if not pool.removed and not having("poolroutegroup", "name", pool.id)[1] then reroute(pool) end
	end
	for _, class in ipairs(CLASSES.device) do
		if tally[class] and (class ~= "phone" or o.class ~= "location") then table.insert(result.dependents, counted(tally[class], TITLES[class] or class)) end
	end
	return "removed " .. title(o)
end

function operations.admin()
	result.commands = type(edit.commands) == "table" and edit.commands or refuse("the commands are missing")
	return "ran " .. counted(#result.commands, "command")
end

local name = edit.op == "add" and edit.name or edit.to
if name and (type(name) ~= "string" or name:find("^[%s-]") or name:find("%s$") or name:find("%c") or name == "") then
	refuse("a name cannot be empty, begin with a hyphen, or begin or end with a blank")
end
if name and edit.kind == "site" and name:lower() == MAIN then refuse("'%s' is the name of the main site", name) end
local done = (operations[edit.op] or refuse("there is no edit '%s'", edit.op))()
local function quoted(word) return "'" .. word:gsub("'", "'\\''") .. "'" end
local lines = filter(result.commands, function(words) return table.concat(filter(words, quoted), " ") end)
return lines, result.commands, done, result.dependents, result.object
