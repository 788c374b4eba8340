-- Precedes each other file of this directory; see ../test_call_model.c.
local c = cluster [==[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g1 = { "ccm1", "ccm2" }, g2 = { "ccm2", "ccm3" }, g3 = { "ccm3", "ccm1" } },
	pools = { p1 = "g1", p2 = "g2", p3 = "g3" },
	partitions = { "Staff", "Lab", "Hidden" },
	search_spaces = { open = { "Staff", "Lab" }, all = { "Staff", "Lab", "Hidden" } },
	park_numbers = { { "7701", node = "ccm1" }, { "7702", node = "ccm2" }, { "7703", node = "ccm3" } },
	pickup_groups = { { "desks", number = "7900" } },
	dial_rules = { four = { ".... 0" } },
	phones = {
		{ "SEPA", dn = "1001", pool = "p1", css = "open", partition = "Staff", display = "Desk A" },
		{ "SEPB", dn = "1002", pool = "p2", css = "open", partition = "Lab", display = "Desk B",
			alerting_name = "Laboratory", cfna = "1003", cfna_css = "open", ring = 10, pickup_group = "desks" },
		{ "SEPC", dn = "1003", pool = "p3", css = "open", partition = "Staff", display = "Büro C",
			model = 7961, sip = true, dial_rules = "four", pickup_group = "desks" },
		{ "SEPD", dn = "1004", pool = "p1", css = "open" },
		{ "SEPH", dn = "1009", pool = "p2", partition = "Hidden" },
		{ "SEPX", dn = "2000", pool = "p2", css = "open", display = "At SEPX", alerting_name = "Sales" },
		{ "SEPY", dn = "2000", pool = "p3", css = "open", display = "At SEPY" },
		{ "SEPZ", dn = "2000", pool = "p1", css = "open", display = "At SEPZ", model = 7961, sip = true, dial_rules = "four" },
	},
	ports = {
		{ "PORT", dn = "6001", pool = "p2", css = "all", display = "Port" },
		{ "DOWN", dn = "6002", pool = "p2", css = "open", partition = "Lab", display = "Closed", cfna = "1003", cfna_css = "open" },
		{ "SHARED", dn = "2000", pool = "p2", css = "open", display = "At SHARED" },
	},
	route_points = { { "RP", dn = "50XX", pool = "p3", css = "all", alerting_name = "Hotline" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled",
		"Standard CTI Allow Control of All Devices", "Standard CTI Allow Calling Number Modification" } } },
} ]==]
local ext = c:app("ext", { user = "ivr", ctimanagers = { "ccm1", "ccm3" }, extended = true })
local basic = c:app("basic", { user = "ivr", ctimanagers = { "ccm1", "ccm3" } })
local SHARED = { "SEPX", "SEPY", "SEPZ", "SHARED" }

for _, device in ipairs { "SEPA", "SEPB", "SEPC", "SEPD", "SEPH", "PORT", "RP", table.unpack(SHARED) } do
	ext:open(device)
	basic:open(device, { media = "watch" })
end
settle "10s"

-- Performs an action and waits for its effects, which got() and count() then examine.
local step
local function act(actor, command, ...)
	step = mark()
	actor[command](actor, ...)
	settle "20s"
end

local function got(app, event, device, fields)
	fields = fields or {}
	fields[event:find "^jtapi" and "terminal" or "device"] = device
	return expect(app, event, fields, within "70s", from(step))
end

local function count(app, event, fields)
	return seen(app, event, fields or {}, from(step))
end

local function connect(caller, number, callee)
	act(ext, "call", caller, number)
	act(ext, "answer", callee)
end
