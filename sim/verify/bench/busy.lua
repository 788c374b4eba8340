-- ccm1 is killed with N devices: 40% SCCP phones, 40% SIP phones and 20% CTI ports. An application has
-- opened all of them. A tenth of each kind has called a phone of ccm1 or ccm2, in turn.
local PHONES, PORTS, CALLS = N * 2 // 5, N // 5, N // 10
local c = cluster(([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { one = { "ccm1", "ccm2" }, two = { "ccm2" } },
	pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000100001", count = %d, dn = "100001", pool = "one", auto_answer = "speaker" },
		{ "SEP000000200001", count = %d, dn = "200001", pool = "one", auto_answer = "speaker",
			model = 8845 },
		{ "SEP000000400001", count = %d, dn = "400001", pool = "two", auto_answer = "speaker" },
	},
	ports = { { "CTIP_300001", count = %d, dn = "300001", pool = "one" } },
	users = { bench = { application = true, password = "bench",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices",
			"Standard CTI Allow Control of Phones supporting Connected Xfer and conf" } } },
	parameters = { ["Maximum Number of Registered Devices"] = 1000000,
		["Maximum Devices Per Provider"] = 1000000, ["Maximum Devices Per Node"] = 1000000 },
}
]]):format(PHONES, PHONES, PORTS, PORTS), SHORT_TIMERS)
local app = c:app("bench", { ctimanagers = { "ccm2" } })
local SCCP, SIP, PORT, FAR = 100000, 200000, 300000, 400000
local LIMIT = "60s"

local function is_port(dn) return dn > PORT and dn < FAR end
local function name(dn) return (is_port(dn) and "CTIP_%d" or "SEP%012d"):format(dn) end
local function phone(dn) return c:phone(name(dn)) end
local function owner(dn) return is_port(dn) and app or phone(dn) end
local function media(dn, event, m)
	return expect(owner(dn), event, { device = name(dn) }, within(LIMIT), from(m))
end

local m = mark()
for i = 1, PHONES do
	app:open(name(SCCP + i))
	app:open(name(SIP + i))
end
for i = 1, PORTS do
	app:open(name(PORT + i))
end
expect(app, "LineInService", times(N), within(LIMIT), from(m))

-- The phones of ccm1 that are in a call stay unregistered until it ends.
local calls, waiting = {}, 0
m = mark()
for i = 1, CALLS do
	local caller = ({ SCCP, SIP, SCCP, SIP, PORT })[i % 5 + 1] + i
	local callee = ({ FAR, SCCP, FAR, SIP })[i % 4 + 1] + CALLS + i
	calls[i] = { caller, callee }
	waiting = waiting + (is_port(caller) and 0 or 1) + (callee < FAR and 1 or 0)
	if is_port(caller) then app:call(name(caller), tostring(callee)) else phone(caller):call(tostring(callee)) end
end
for _, call in ipairs(calls) do
	media(call[1], "MediaStreamStarted", m)
	media(call[2], "MediaStreamStarted", m)
end

local killed = mark()
c:kill("ccm1", "callmanager")
took("devices", killed, expect(app, "LineInService", times(N - waiting), within(LIMIT), from(killed)))
m = mark()
app:call(name(PORT + PORTS), tostring(SIP + PHONES))
took("new call", killed, media(PORT + PORTS, "MediaStreamStarted", m))

-- A stream that has broken off is noticed after three ticks of 500 ms. A caller that still receives
-- one notices its end when the other party hangs up.
advance "2s"
for _, call in ipairs(calls) do
	for _, dn in ipairs(call) do
		assert(seen(owner(dn), "MediaStreamStopped", { device = name(dn) }, from(killed)) == 0,
			"the call of " .. name(dn) .. " was not preserved")
	end
end
m = mark()
for _, call in ipairs(calls) do
	phone(call[2]):hangup()
end
took("hang-up", m, expect(app, "LineInService", times(waiting), within(LIMIT), from(m)))
for _, call in ipairs(calls) do
	media(call[1], "MediaStreamStopped", m)
end
