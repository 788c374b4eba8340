-- Edits the saved topology `t` at random, for test_text_schema.c, which sets SEED. It stays valid.
local state = SEED * 104729 + 1
local function below(n)
	state = state * 6364136223846793005 + 1442695040888963407
	return (state >> 33) % n
end
local function each(list, f) for i = 1, list and #list or 0 do if below(2) == 0 then f(list[i]) end end end
local function swap(a, key, b, other) a[key], b[other or key] = b[other or key], a[key] end
-- Exchanges two members, drops the last one, or both.
local function stir(list)
	if not list or #list < 2 then return end
	if below(3) > 0 then swap(list, 1, list, 1 + below(#list)) end
	if below(3) == 0 then list[#list] = nil end
end

t.groups, t.pools, t.users = t.groups or {}, t.pools or {}, t.users or {}
each({ "g1", "g 2", "for" }, function(g) stir(t.groups[g]) end)
each({ "p1", "p2", "p4" }, function(p) if t.pools[p] and t.groups.g1 then t.pools[p] = "g1" end end)
each({ "S", "T" }, function(s) stir(t.search_spaces and t.search_spaces[s]) end)
stir(t.dial_rules and t.dial_rules.short)
each(t.phones, function(d)
	local lines = d.lines
	if lines and #lines > 1 and not d.count then
		swap(lines, 1, lines, #lines)
		swap(lines[1], "index", lines[#lines])
	else
		d.description = "edited"
	end
end)
each(t.sip_trunks, function(trunk)
	trunk.ping = not trunk.ping
	trunk.ping_up, trunk.ping_down, trunk.ping_retry_ms, trunk.ping_retries = nil
	stir(trunk.destinations)
end)
if t.sip_trunks and #t.sip_trunks > 1 and below(2) == 0 then swap(t.sip_trunks[1], "destinations", t.sip_trunks[2]) end
each(t.route_groups, function(g) stir(g.trunks or g.gateways) end)
each(t.route_lists, function(l) stir(l.route_groups) end)
each(t.line_groups, function(g) stir(g.members) end)
each(t.hunt_lists, function(l) stir(l.line_groups) end)
each(t.media_groups, function(g) stir(g.members) end)
each(t.media_lists, function(l) stir(l.groups) end)
each(t.login_services, function(s) stir(s.nodes) stir(s.phones) end)
each(t.device_profiles, function(p)
	stir(p.lines)
	t.users["New, A"] = { password = false }
	p.users = p.users or {}
	p.users[#p.users + 1] = "New, A"
end)
each({ "u1", "u 2", "Doe, J", "ivr" }, function(name)
	local u = t.users[name] or {}
	stir(u.devices)
	stir(u.groups)
end)
return t
