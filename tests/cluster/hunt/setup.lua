-- Precedes each other file of this directory; see ../test_hunt.c.
local c = cluster [==[ return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = { g1 = { "ccm1" }, g2 = { "ccm2" }, hunt = { "ccm3", "ccm4" } },
	pools = { p1 = "g1", p2 = "g2" },
	partitions = { "Hidden" },
	search_spaces = { hidden = { "Hidden" } },
	dial_rules = { four = { ".... 0" } },
	translations = { { "0", mask = "7000" } },
	park_numbers = { { "881X", node = "ccm1" }, { "882X", node = "ccm2" } },
	pickup_groups = { { "desks", number = "8900" } },
	phones = {
		{ "SEPA", dn = "1001", pool = "p1" },
		{ "SEPB", dn = "1002", pool = "p2" },
		{ "SEPC", dn = "1003", pool = "p2", model = 7961, sip = true, dial_rules = "four" },
		{ "SEP1", dn = "1011", pool = "p1", busy_trigger = 1, display = "One", pickup_group = "desks" },
		{ "SEP2", dn = "1012", pool = "p2", busy_trigger = 1, model = 7961, sip = true, dial_rules = "four" },
		{ "SEP3", dn = "1013", pool = "p2", pickup_group = "desks" },
		{ "SEP4", dn = "\\+14085551014", partition = "Hidden", pool = "p1" },
		{ "SEPX", dn = "2000", pool = "p1" },
		{ "SEPY", dn = "2000", pool = "p2" },
		{ "SEPNA", dn = "1098", partition = "Hidden", pool = "p1" },
		{ "SEPBUSY", dn = "1099", partition = "Hidden", pool = "p2" },
	},
	ports = { { "PORT", dn = "6001", pool = "p2", cfna = "1002", cfof = "1002" } },
	numbers = { { "1019", cfur = "1002" } }, -- never registered
	route_points = { { "RP", dn = "5000", pool = "p1" } },
	line_groups = {
		{ "first", algorithm = "top_down", members = { "1011", "1012", "1013" } },
		{ "second", algorithm = "top_down", rna_timeout = 5, members = { "+14085551014/Hidden" } },
	},
	hunt_lists = { { "list", group = "hunt", line_groups = { "first", "second" } } },
	hunt_pilots = {
		{ "7000", hunt_list = "list", alerting_name = "Support", cfna = "1098", cfna_css = "hidden",
			cfb = "1099", cfb_css = "hidden" },
		{ "71XX", hunt_list = "list" },
	},
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled",
		"Standard CTI Allow Control of All Devices" } } },
} ]==]
local app = c:app("app", { user = "ivr", ctimanagers = { "ccm1" }, extended = true })
local DEVICES = { "SEPA", "SEPB", "SEPC", "SEP1", "SEP2", "SEP3", "SEP4", "SEPX", "SEPY", "SEPNA", "SEPBUSY", "PORT", "RP" }

for _, device in ipairs(DEVICES) do app:open(device) end
settle "10s"

-- The devices that were offered a call since the last step, and those that ring now.
local offered, ringing = {}, {}
on(app, "NewCall", { state = "OFFERING" }, function(call)
	offered[#offered + 1] = call.device
	ringing[call.device] = true
end)
on(app, "CallClosed", function(call) ringing[call.device] = nil end)
on(app, "CallStateChanged", { state = "CONNECTED" }, function(call) ringing[call.device] = nil end)

-- Performs an action and waits briefly for its effects.
local step
local function act(actor, command, ...)
	step, offered = mark(), {}
	actor[command](actor, ...)
	advance "200ms"
end

local function admin(line)
	c:administer(line)
	advance "2s"
end

local function same(actual, wanted)
	assert(actual == wanted, ("expected '%s', but got '%s'"):format(wanted, actual))
end

local function rings(wanted)
	local devices = {}
	for device in pairs(ringing) do devices[#devices + 1] = device end
	same(table.concat(devices, " "), wanted)
end

local function got(event, device, fields)
	fields = fields or {}
	fields.device = device
	return expect(app, event, fields, within "1ms", from(step))
end

local function hang_up(device)
	c:phone(device):hangup()
	advance "200ms"
end

-- Lets a call go unanswered for a minute, and checks the devices that it was offered to, in order.
local function visits(wanted, number, caller)
	act(app, "call", caller or "SEPA", number or "7000")
	advance "60s"
	same(table.concat(offered, " "), wanted)
	if seen(app, "CallClosed", { device = caller or "SEPA" }, from(step)) == 0 then hang_up(caller or "SEPA") end
	rings ""
end

-- Checks which device answers a call, and ends the call.
local function serves(member, caller)
	act(app, "call", caller, "7000")
	rings(member)
	act(app, "answer", member)
	got("CallStateChanged", caller, { state = "CONNECTED" })
	hang_up(caller)
end

local function off_hook(device)
	act(app, "call", device, device == "SEP2" and "1003" or "1002")
	act(app, "answer", device == "SEP2" and "SEPC" or "SEPB")
end

local function exhausted(reason)
	return seen(c, "HuntListExhausted", { HuntListName = "list", Reason = reason }, from(step))
end
