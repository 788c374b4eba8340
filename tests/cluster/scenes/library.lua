-- The functions that the scenes in this directory share. cluster/test_scenes joins this file with one
-- of the others, and runs the result as a scenario, once for each variant of each scene.
--
-- expect and never see only what applications and phones receive. Many scenes are about the signals
-- between servers, so check() passes its list to the `predicted` command, and c:rest() compares that
-- with the event log at the end of the scene.

local settings, scenes = nil, {}
local real_cluster, pause_ms

-- Scenes -------------------------------------------------------------------------------------------

-- Describes what the scenes of a file have in common. Times are in milliseconds.
--   setup           a function that starts the cluster for a variant
--   variants        tables with a name; each scene is played with each of them
--   pause           the time that passes after each command
--   pause_in_check  the same for the commands inside check()
--   wait            the time that passes after the action of check()
--   always          entries that are added to each check()
--   calls           true makes rings, fails, invite, gateway_call and sip_alarm part of each check()
function subject(fields)
	settings = fields
end

-- scene(SENTENCE, REQUIREMENTS, [VARIANTS,] FUNCTION)
function scene(name, requirements, variants, steps)
	if not steps then
		variants, steps = settings.variants or { {} }, variants
	end
	local _, position = pcall(error, "", 3)
	for number, variant in ipairs(variants) do
		scenes[#scenes + 1] = {
			line = tonumber(position:match ":(%d+): $"),
			name = name .. (variant.name and " [" .. variant.name .. "]" or ""),
			requirements = requirements,
			variant = variant,
			seed = number,
			steps = steps,
		}
	end
end

local playing

-- Says the arguments of play() for each scene whose name contains the words.
function list_scenes(words)
	local counts = {}
	assert(#scenes > 0, "the file has no scenes")
	for _, s in ipairs(scenes) do
		counts[s.line] = (counts[s.line] or 0) + 1
		if s.name:find(words, 1, true) then say(s.line .. ", " .. counts[s.line]) end
	end
end

-- Plays the nth of the scenes that are defined at that line. The test program reads what it says.
function play(defined_at, n)
	local chosen = {}
	for _, s in ipairs(scenes) do
		if s.line == defined_at then chosen[#chosen + 1] = s end
	end
	playing = assert(chosen[n], "there is no such scene")
	say(playing.requirements .. ": " .. playing.name)
	clause(playing.requirements) -- fails if there is no such requirement
	pause_ms = settings.pause
	settings.setup(playing.variant)
	playing.steps(playing.variant)
	real_cluster:rest({ prove = true })
end

-- The cluster --------------------------------------------------------------------------------------

function ms(n)
	return n .. "ms"
end

-- The names of node n and of what belongs to it. Its pool and group contain no other node.
function node(n)
	return {
		number = n,
		name = "ccm" .. n,
		callmanager = "ccm" .. n .. ":callmanager",
		ctimanager = "ccm" .. n .. ":ctimanager",
		pool = "n" .. n,
		phone = "SEP00000000100" .. n,
		dn = "100" .. n,
	}
end
ccm1, ccm2, ccm3 = node(1), node(2), node(3)

-- A scene decides itself what happens while a program starts.
local starts = { start = true, restart = true, activate = true }

-- The commands of an actor, each followed by the subject's pause. The field `actor` is for expect.
local function paced(actor)
	return setmetatable({ actor = actor }, { __index = function(_, command)
		return function(_, ...)
			local arguments = table.pack(...)
			if actor == real_cluster and starts[command] then
				arguments.n = arguments.n + 1
				arguments[arguments.n] = { no_wait = true }
			end
			actor[command](actor, table.unpack(arguments, 1, arguments.n))
			if pause_ms > 0 then advance(ms(pause_ms)) end
		end
	end })
end

local function as_text(value)
	if type(value) ~= "table" then return ("%q"):format(value) end
	local parts = {}
	for key, item in pairs(value) do
		parts[#parts + 1] = ("[%q] = %s"):format(key, as_text(item))
	end
	return "{ " .. table.concat(parts, ", ") .. " }"
end

-- Starts the cluster `c` at speed 10. The topology gets the three nodes, each with its phone and pool,
-- and a pool for each of its own groups. The group "all" is ccm1, ccm2, ccm3. Only ccm1 has a
-- CTIManager, unless the topology lists the nodes itself. Scenes are about the order of signals, so
-- the cluster has the test program's SHORT_TIMERS wherever the topology has no value.
function start_cluster(topology)
	topology.nodes = topology.nodes
		or { "ccm1", { "ccm2", ctimanager = false }, { "ccm3", ctimanager = false } }
	topology.groups, topology.phones, topology.pools = topology.groups or {}, topology.phones or {}, {}
	topology.groups.all = { "ccm1", "ccm2", "ccm3" }
	for i, n in ipairs { ccm1, ccm2, ccm3 } do
		topology.groups[n.pool] = { n.name }
		table.insert(topology.phones, i, { n.phone, dn = n.dn, pool = n.pool, enbloc = true })
	end
	for group in pairs(topology.groups) do
		topology.pools[group] = group
	end
	topology.parameters = topology.parameters or {}
	for name, value in pairs(SHORT_TIMERS) do
		topology.parameters[name] = topology.parameters[name] or value
	end
	real_cluster = cluster("return " .. as_text(topology), { speed = 10, seed = tostring(playing.seed) })
	c = paced(real_cluster)
	-- The progress of a call and the registrar's responses are not checked by their descriptions.
	real_cluster:predicted("UP", settings.calls
		and "always * hears ringback|always * talks to *|always * responds *: *|always * cause 200"
		or "watch only")
end

function application(name, options)
	return paced(real_cluster:app(name, options))
end

-- The simulated phone whose device name ends with that number.
function phone(number)
	return paced(real_cluster:phone("SEP00000000" .. number))
end

function outside(name, options)
	real_cluster:start_outside(name, options)
	return paced(real_cluster:phone(name))
end

-- Freezes a program before it handles the signal.
function freeze_at(program, signal_name)
	c:at(program, signal_name, "freeze " .. program)
end

function freeze_after(program, signal_name)
	c:at(program, signal_name, "freeze " .. program, { moment = "after_handled" })
end

-- Thaws a program, which then reads all waiting signals before it handles any.
function thaw_batch(program)
	c:thaw(program, { batch = true })
end

-- Cuts a link, and lets both ends notice at once.
function lose_link(one, other)
	c:cut(one, other)
	c:drop_link(one, other)
end

-- Values -------------------------------------------------------------------------------------------
-- A value is a string, a number or a boolean that must match as a whole, or one of the following.

-- A shell pattern.
function pattern(glob)
	return { glob = glob }
end

ANY = pattern "*"
ABSENT = pattern "-"
POSITIVE = pattern "[1-9]*"

local function glob_of(value)
	if value == nil then return "*" end
	if type(value) == "table" then return value.glob end
	return (tostring(value):gsub("[*?[\\]", "\\%0"))
end

local function joined(values, between)
	local globs = {}
	for i = 1, values.n do
		globs[i] = glob_of(values[i])
	end
	return table.concat(globs, between)
end

-- The values, directly after each other.
function text(...)
	return pattern(joined(table.pack(...), ""))
end

-- The values in this order, with anything before, between and after them.
function containing(...)
	return pattern("*" .. joined(table.pack(...), "*") .. "*")
end

function starting(value)
	return text(value, ANY)
end

function ending(value)
	return text(ANY, value)
end

-- One of two values that differ in one character.
function either(one, other)
	one, other = tostring(one), tostring(other)
	for i = 1, #one do
		if one:sub(i, i) ~= other:sub(i, i) then
			assert(one:sub(i + 1) == other:sub(i + 1), "the values differ in several characters")
			local choice = pattern("[" .. one:sub(i, i) .. other:sub(i, i) .. "]")
			return text(one:sub(1, i - 1), choice, one:sub(i + 1))
		end
	end
	error("the values are equal")
end

-- Text as it appears in a field of bytes.
function hex(bytes)
	return (bytes:gsub(".", function(byte) return ("%02x"):format(byte:byte()) end))
end

-- Entries of a check -------------------------------------------------------------------------------

local function flatten(fields, prefix, into)
	for key, value in pairs(fields) do
		if type(value) == "table" and not value.glob then
			flatten(value, prefix .. key .. ".", into)
		else
			into[prefix .. key] = value
		end
	end
	return into
end

-- A signal that any process of any program receives. A field that is not given may have any value,
-- and a table selects the fields of a nested message. Three keys are not fields:
--   at       milliseconds since the action began, rounded to 100
--   program  the program that receives the signal
--   process  the type of process that receives it; other types are not checked
function signal(name, fields)
	local entry = { name = name, fields = flatten(fields or {}, "", {}) }
	for _, key in ipairs { "at", "program", "process" } do
		entry[key], entry.fields[key] = entry.fields[key], nil
	end
	return entry
end

-- An alarm, with its parameters as fields.
alarm = signal

-- A CTI event that an application receives.
function event(name, fields)
	local entry = signal(name, fields)
	entry.process = "CtiApplication"
	return entry
end

-- The other entries are lines of text.
local line = text

-- Makes the processes of a type describe themselves, or reads the counters of a trunk that are not 0.
-- With "", it reads those of the program. The check must list each process or counter.
function inspect(program, name)
	real_cluster:predicted("UP", "inspect " .. program .. " " .. name)
end

function process(type_name, f)
	return line(type_name, " ", f.label, " ", f.state, ": ", f.about)
end

function counter(instance, name, value)
	return line(instance, " ", name, "=", value)
end

-- Runs a cluster command. The check must list its error, and each output line that matches `lines`.
function run(lines, ...)
	real_cluster:predicted("UP", "run " .. glob_of(lines) .. ";" .. table.concat({ ... }, ";"))
end

-- Runs a cluster command that cannot open any file.
function run_without_files(...)
	real_cluster:predicted("UP", "no-files ;" .. table.concat({ ... }, ";"))
end

function output(value)
	return line(value)
end

function refusal(message)
	return line("refused: ", message)
end

-- Executes a statement on the publisher's database, as another program could.
function sqlite(statement)
	real_cluster:predicted("UP", "sqlite " .. statement)
end

-- A note of the harness, such as "stale ccm2".
function note(word, subject_name, f)
	local entry = line(word, " ", subject_name, " at ", f and f.at, " ms")
	entry.note = word
	return entry
end

-- The next five need the subject's option `calls`.
function rings(dn, f)
	f = f or {}
	return line(dn, " rings at ", f.at, " ms: ", f.calling, " to ", f.original_called)
end

function fails(dn, f)
	return line(dn, " fails with cause ", f.cause)
end

-- An INVITE that a trunk sends. `attempt` counts those and the calls to gateways in one check.
function invite(f)
	return line(f.attempt, ". ", f.node.name, " INVITE ", f.destination, " ", ANY, " at ", f.at, " ms: ",
		f.from, " to ", f.to, ", ", f.hops, " hops, via ", f.diverted_by, " ", f.diversion)
end

function gateway_call(f)
	return line(f.attempt, ". ", f.node and f.node.name, " gateway at ", f.at, " ms: ", f.from, " to ", f.to)
end

-- An alarm about a trunk, with the parameters that give its name and its destinations.
function sip_alarm(name, f)
	return line(f.node and f.node.name, " ", name, " ", f.trunk, f.peers and text(" ", f.peers) or "")
end

-- The name of the entry is checked, although nothing is expected.
function no(entry)
	entry.count = "none"
	return entry
end

-- The entry may occur any number of times.
function maybe(entry)
	entry.count = "any"
	return entry
end

-- The entry must occur, and others with its name may.
function among_others(entry)
	return { entry, maybe { name = entry.name, process = entry.process, fields = {} } }
end

-- Checks -------------------------------------------------------------------------------------------

local function collect(list, into)
	for _, entry in ipairs(list) do
		if entry.name or entry.glob then into[#into + 1] = entry else collect(entry, into) end
	end
	return into
end

local function source_of(entry)
	return entry.name .. (entry.process and "@" .. entry.process or "")
end

-- For each signal or alarm, the sorted names of the fields that any entry gives.
local function fields_by_source(entries)
	local sets, lists = {}, {}
	for _, entry in ipairs(entries) do
		if entry.name then
			sets[source_of(entry)] = flatten(entry.fields, "", sets[source_of(entry)] or {})
		end
	end
	for source, set in pairs(sets) do
		lists[source] = {}
		for field in pairs(set) do
			table.insert(lists[source], field)
		end
	end
	return lists
end

local function glob_of_entry(entry, fields)
	if entry.glob then return entry.glob end
	local glob = text(entry.program, " ", entry.name, " at ", entry.at, " ms:").glob
	for _, field in ipairs(fields[source_of(entry)]) do
		glob = glob .. " " .. glob_of(entry.fields[field])
	end
	return glob
end

local function predict(item)
	real_cluster:predicted("UP", item)
end

-- A failure shows the first event that is left, so those that do not matter go as early as they can.
local function compare(entries, fields)
	local required = {}
	for _, entry in ipairs(entries) do
		if not entry.count then required[entry.name or "text"] = true end
	end
	local function allow(with_required)
		for _, entry in ipairs(entries) do
			if entry.count == "any" and required[entry.name or "text"] == with_required then
				predict("maybe " .. glob_of_entry(entry, fields))
			end
		end
	end
	allow(nil)
	for _, entry in ipairs(entries) do
		if not entry.count then predict(glob_of_entry(entry, fields)) end
	end
	allow(true)
end

local function run_action(action)
	pause_ms = settings.pause_in_check
	action()
	if settings.wait then advance(ms(settings.wait)) end
	pause_ms = settings.pause
end

-- Performs the action. Each entry of the list must then have occurred once, in any order, and nothing
-- else that has the name of an entry. The list may contain lists.
function check(action, expected)
	local entries = collect({ expected, settings.always }, {})
	local fields, watched = fields_by_source(entries), {}

	predict "maybe *|clock"
	for source, names in pairs(fields) do
		watched[#watched + 1] = table.concat({ source, table.unpack(names) }, " ")
		predict("watch " .. watched[#watched])
	end
	local notes = {}
	for _, entry in ipairs(entries) do
		if entry.note and not notes[entry.note] then
			notes[entry.note] = true
			predict("watch note " .. entry.note .. " *")
		end
	end
	run_action(action)
	compare(entries, fields)
	predict "nothing else|watch nothing"

	-- For the test program: where the check is, and the order of the values in a failure message.
	local _, position = pcall(error, "", 3)
	say(position .. "\n" .. table.concat(watched, "\n"))
end
