-- Causes each single failure of an audit in turn, and compares what the audit says with placed calls.
-- test_audit_random.c defines `audit`, the JSON result, and `facts` from audit-random.lua.
strict(false) -- Whether a random cluster refuses a conference is a result that is compared below.
local c = cluster("lab.lua", { virtual = true })
local compared, wrong, state = 0, {}, audit.healthy

local function agree(ok, format, ...)
	compared = compared + 1
	if not ok then wrong[#wrong + 1] = "WRONG " .. state.name .. ": " .. format:format(...) end
end
local function has(list, value)
	for _, member in ipairs(list or {}) do if member == value then return true end end
	return false
end
local function where(list, key, value)
	local found = {}
	for _, member in ipairs(list) do found[#found + 1] = member[key] == value and member or nil end
	return found
end
local function check(name) return where(audit.checks, "name", name)[1] end
local function in_srst(phone) return (c:node(phone.name) or ""):find ":srst" ~= nil end
local function at_node(phone) return c:node(phone.name) ~= nil and not in_srst(phone) end

-- Whether there is such a finding for the present state. One without failures holds in all states.
local function found(kind, test)
	for _, k in ipairs(where(audit.findings, "kind", kind)) do
		if (#k.failures == 0 or has(k.failures, state.name)) and test(k) then return true end
	end
	return false
end

local function place(from, number)
	local answer = c:explain(number, { from = from })
	local story = answer.story
	story.text, story.works = answer.says[1], story.outcome == "offered"
	story.lacks = story.text:find "dropped when answered" ~= nil
		or not story.works and table.concat(answer.says, " "):find "no registered MTP" ~= nil
	assert(not story.partial, story.text)
	if story.works and facts.media and not table.concat(answer.says):find ":srst" then
		local to = story.gateway or story.answered_by
		for _, kind in ipairs { "mtp-lost", "no-transcoder", "transcoder-lost" } do
			for _, k in ipairs(where(audit.findings, "kind", kind)) do
				local x, y = k.summary:match "^Calls between (%S+) %S+ and (%S+)"
				local party = k.summary:match "^Calls of (%S+)"
				if (k.failures[1] or state.name) == state.name then -- the summary is about this state
					agree(not (party == from or party == to or x == from and y == to or x == to and y == from),
						"%s But: %s", k.summary, story.text)
				end
			end
		end
	elseif story.lacks then
		local function any() return true end
		agree(found("no-mtp", any) or found("mtp-lost", any) or found("no-transcoder", any)
			or found("transcoder-lost", any) or state.kind == "wan" and found("remote-mtp", any),
			"no finding about media resources: %s", story.text)
	end
	return story
end

-- A call that lacks only a media resource counts, because those have their own findings.
local function reaches(from, number, phone)
	local story = place(from, number)
	return story.works and story.answered_by == phone.name or story.lacks, story
end

local function compare_dialed(said)
	local failing, text = 0, ""
	local function fails(name)
		if not c:node(name) then return true end
		local story = place(name, said.number)
		local works = story.works and (story.sent == said.number or story.sent == "5550100")
		text = text .. " " .. story.text
		if works and said.result == "ok" then
			agree(has(said.via, story.gateway or story.answered_by), "not via %s: %s", table.concat(said.via, ","), story.text)
		end
		return not works
	end
	if said.result == "srst" or said.result == "not_checked" then return end
	local last
	for _, phone in ipairs(where(facts.phones, "site", said.site)) do
		if not phone.spare then last = fails(phone.name) end
		failing = failing + (last and 1 or 0)
	end
	if facts.desks == said.site and (fails "SEPDESK1" or fails "SEPDESK2") then failing = failing + 2 end
	agree(failing == said.failing, "%d phones at %s cannot call %s, not %d (%s):%s", failing, said.site,
		said.number, said.failing, said.text, text)
end

-- The calls to each phone that work on the healthy cluster, from the ways and from its neighbor.
local function find_calls()
	for i, phone in ipairs(facts.phones) do
		local neighbor = facts.phones[i % 3 == 1 and i + 1 or i - 1]
		phone.inbound, phone.internal = {}, {}
		for _, number in ipairs(phone.spare and {} or phone.numbers) do
			for _, way in ipairs(facts.ways) do
				local digits = number:match("^" .. way.prefix .. "(.+)")
				if digits and reaches(way.name, digits, phone) then
					agree(not found("inbound-calls-fail", function(k) return k.subject == way.name end),
						"%s reaches %s", way.name, number)
					table.insert(phone.inbound, { from = way.name, number = digits, site = way.site, trunk = way.far_end })
				end
			end
			if reaches(neighbor.name, number, phone) then
				table.insert(phone.internal, { from = neighbor.name, number = number })
			end
		end
	end
end
local function any_reaches(calls, phone)
	for _, call in ipairs(calls) do
		if reaches(call.from, call.number, phone) then return true end
	end
	return false
end

-- The audit names one extension for all that are alike.
local function compare_inbound(site)
	local said, lost = where(where(state.services, "from", "trunk"), "site", site), nil
	for _, phone in ipairs(where(facts.phones, "site", site)) do
		if at_node(phone) and not phone.spare then
			local is_lost = #phone.inbound > 0 and not any_reaches(phone.inbound, phone)
			lost = lost or is_lost and phone.numbers[1]
			agree(is_lost or #where(said, "number", phone.numbers[1]) == 0,
				"outside callers do not lose %s", phone.numbers[1])
		end
	end
	agree(not lost or #said > 0 or facts.chain and check("inbound-failover").passed == 0,
		"outside callers lose %s", lost)
end

-- A finding needs a call that fails. An inbound one is required only if no way of the site is left.
local function compare_srst(site)
	local inside, outside, works, cut_off, leaves, trunk = false, false, false, false, false, false
	for _, phone in ipairs(where(facts.phones, "site", site)) do
		local calls, reached = where(phone.inbound, "site", site), false
		if not in_srst(phone) then return end
		for _, call in ipairs(phone.internal) do
			local ok, story = reaches(call.from, call.number, phone)
			inside, leaves = inside or not ok and call.number, leaves or story.gateway
		end
		for _, call in ipairs(calls) do
			if reaches(call.from, call.number, phone) then reached = true else outside = true end
			trunk = trunk or call.trunk
		end
		for _, way in ipairs(reached and {} or where(facts.ways, "site", site)) do
			local digits = phone.numbers[1]:match("^" .. way.prefix .. "(.+)")
			reached = reached or #calls > 0 and digits and reaches(way.name, digits, phone)
		end
		works, cut_off = works or reached, cut_off or #calls > 0 and not reached and phone.numbers[1]
	end
	local function said(kind) return found(kind, function(k) return k.subject == site end) end
	-- The audit cannot know what becomes of a call that leaves, nor whether a router has a trunk.
	local open = has(check("srst-phones").failed, site)
	if has(check("srst-phones").not_checked, site) then return end
	agree(not inside or said "srst-internal-call-fails" or leaves and open, "SRST: a local call to %s fails", inside)
	agree(inside or not said "srst-internal-call-fails", "SRST: all local calls work")
	agree(not cut_off or said "srst-inbound-call-fails" or (trunk or leaves) and open, "SRST: outside callers cannot reach %s", cut_off)
	agree(outside or not works or not said "srst-inbound-call-fails", "SRST: all inbound calls work")
end

-- A conference is held in the cluster itself. Returns nil if its first two calls are not possible.
local function confers(phones)
	local first, second, third = c:phone(phones[1].name), c:phone(phones[2].name), c:phone(phones[3].name)
	local story = place(phones[1].name, phones[2].numbers[1])
	if not story.works or story.answered_by ~= phones[2].name then return nil end
	c:talk(phones[1].name, phones[2].numbers[1])
	first:conference(phones[3].numbers[1])
	advance "20s"
	third:answer()
	advance "2s"
	local m = mark()
	first:conference()
	advance "5s"
	local joined = seen(second, "StationStartMediaTransmission", from(m)) > 0
	for _, phone in ipairs { second, third, first } do
		pcall(phone.hangup, phone) -- it may be idle already
		advance "2s"
	end
	return joined
end

local function compare_conference(site)
	local phones = where(facts.phones, "site", site)
	if not facts.media or not at_node(phones[1]) or phones[1].mtp or phones[2].mtp then return end
	local works = confers(phones)
	local need = phones[1].pool .. " bridge" .. (phones[1].list and " in " .. phones[1].list or "")
	local said = found("no-bridge", function(k) return k.subject == need end)
		or found("bridge-lost", function(k) return has(k.about, need) or k.subject == need end)
	local remote = state.kind == "wan" and found("remote-bridge", function(k) return k.subject == site end)
	if works ~= nil then
		agree(works ~= said or remote and not works, "a conference with %s: %s", need, works)
	end
end

local function compare()
	for _, said in ipairs(state.dial) do compare_dialed(said) end
	for _, site in ipairs(facts.sites) do
		if state ~= audit.healthy then compare_inbound(site) end
		if state.kind == "wan" and state.site == site then compare_srst(site) end
		compare_conference(site)
	end
	for _, way in ipairs(facts.ways) do
		if way.codecs then place(way.name, "95550100") end
	end
end

local far_ends = {}
for _, way in ipairs(facts.ways) do
	if way.far_end then far_ends["far end " .. way.far_end] = c:outside(way.name, { respond = "answer" }) end
end
local function unplug(name) c:unplug(name:match "%S+$") return function() c:plug(name:match "%S+$") end end
local faults = {
	node = function(name) c:power_off(name) return function() c:start(name) end end,
	callmanager = function(name) c:kill(name) return function() c:start(name) end end,
	wan = function() c:fail_wan(state.site) return function() c:restore_wan(state.site) end end,
	far_end = function(name) far_ends[name]:unplug() return function() far_ends[name]:plug() end end,
	gateway = unplug,
	media_resource = unplug,
}

advance "20s"
if facts.desks then c:phone("SEPDESK2"):login "guest" end
advance "30s"
find_calls()
compare()
for _, failure in ipairs(audit.failures) do
	state = failure
	if faults[state.kind] then
		local repair = faults[state.kind](state.name)
		advance "3m"
		compare()
		repair()
		advance "5m"
	end
end
say(compared .. " comparisons")
for _, line in ipairs(wrong) do say(line) end
assert(#wrong == 0, "the audit disagrees with placed calls")
