-- Each printed fix makes the call ring, for the kind of caller in the variable `caller`.
local c = cluster [[ return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	partitions = { "A", "B", "C", "D", "E", "F", "Old" },
	search_spaces = { ["A-only"] = { "A", "Old" }, Shared = { "Old" } },
	phones = {
		{ "PHONE", dn = "1001" }, { "SIP", dn = "1002", model = 8845 },
		{ "OUTSIDE", dn = "1003", sip = true, digest_user = "1003", digest_password = "secret" },
		{ "DESK", dn = "1004", extension_mobility = true },
		{ "TARGET", lines = {
			{ dn = "2000" }, { dn = "2001", partition = "A" }, { dn = "2002", partition = "B" },
			{ dn = "2003", partition = "C" }, { dn = "2004", partition = "D" },
			{ dn = "2005", partition = "E" }, { dn = "2006" },
		}, model = 7962 },
		{ "FORWARDS", dn = "3001", cfa = "2003" }, { "SHARES", dn = "3002", cfa = "2002", css = "Shared" },
		{ "SHARES2", dn = "3003", css = "Shared" }, { "LOOPS", dn = "3004", cfa = "3004" },
	},
	ports = { { "PORT", dn = "1005" } },
	route_points = { { "POINT", dn = "1006" } },
	voice_mail_ports = { { "MAIL", dn = "1007" } },
	numbers = { { "1008" }, { "4000" }, { "2001", partition = "F" } },
	device_profiles = { { "roaming", lines = { "1008" }, users = { "alice" } } },
	login_services = { { "login", nodes = { "ccm1" } } },
	users = { alice = { password = "alice" }, ivr = { application = true, password = "ivr",
		devices = { "PORT", "POINT" }, groups = { "Standard CTI Enabled" } } },
	gateways = { { "gateway", protocol = "MGCP" }, { "out", protocol = "MGCP" } },
	sip_trunks = { { "trunk", destinations = { "127.c.0.85" } } },
	route_groups = { { "rg", trunks = { "out" } } },
	route_lists = { { "closed", route_groups = { "rg" }, group = "g", enabled = false } },
	route_patterns = { { "*9.XX", gateway = "out", block = true }, { "8XX", route_list = "closed" } },
	translations = { { "5001", mask = "2004" }, { "5002", mask = "2000", block = true },
		{ "2006", partition = "A", block = true } },
	line_groups = { { "nobody", members = { "4000" } }, { "target", members = { "2000" } },
		{ "stops", algorithm = "top_down", not_available = "stop", members = { "4000", "2000" } } },
	hunt_lists = { { "empty", line_groups = { "nobody" }, group = "g" },
		{ "stops", line_groups = { "stops" }, group = "g" },
		{ "off", line_groups = { "target" }, group = "g", enabled = false } },
	hunt_pilots = { { "70XX", hunt_list = "empty", cfb = "2005" }, { "7100", hunt_list = "stops" },
		{ "7200", hunt_list = "off" }, { "7300", hunt_list = "off", block = true } },
} ]]

local dial, hang_up
if caller == "PORT" or caller == "POINT" then
	local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
	ivr:open(caller)
	dial, hang_up = function(number) ivr:call(caller, number) end, function() ivr:drop(caller) end
else
	local device = (caller == "trunk" or caller == "OUTSIDE") and c:outside(caller)
		or caller == "gateway" and c:gateway(caller) or c:phone(caller)
	dial, hang_up = function(number) device:call(number) end, function() device:hangup() end
	if caller == "DESK" then
		device:login "alice"
	end
end
advance "10s"

local function fix(number, ...)
	local text = c:why(number, { from = caller })
	for _, words in ipairs { ... } do
		assert(text:gsub("%s+", " "):find(words, 1, true), "no '" .. words .. "' in: " .. text)
	end
	for words in text:gmatch "\n  rehome admin ([^\n]*)" do
		c:administer(words)
	end
	advance "5s"
	return text
end

local function rings(number, device)
	local m = mark()
	dial(number)
	if device == "out" then
		expect(c:gateway "out", "GatewayCall", from(m), within "20s")
	else
		c:phone(device or "TARGET"):wait_for_state("RINGING", within "20s")
	end
	advance "1s"
	hang_up()
	advance "2s"
end

assert(not fix("2001", "add searchspace A-only-2 A"):find "also affects")
rings "2001"
for _, case in ipairs {
	{ "3001", "change number 3001 --cfa-css" },
	{ "3002", "change searchspace Shared --partitions Old,B" },
	{ "5001", "change translation 5001" },
	{ "7001", "change huntpilot 70XX --cfb-css" },
	{ "5002", "--block f", ("affects calls from %d other"):format(caller == "DESK" and 14 or 15) },
	{ "2006", "remove translation 2006/A" },
	{ "7200", "change huntlist off --enabled t" },
	{ "7300", "change huntpilot 7300 --block f" },
	{ "7100", "--not-available next-member" },
	{ "*911", "--block f", rings = "out" },
	{ "811", "change routelist closed --enabled t", rings = "out" },
	{ "3004", "To end the loop", rings = "LOOPS" },
} do
	fix(table.unpack(case))
	rings(case[1], case.rings)
end

c:administer "change phone SHARES2 --device-css A-only-2"
fix("2002", "--partitions A,B", "affects calls from 1 other device.")
rings "2002"
c:administer "change searchspace A-only-2 --partitions F,A"
advance "5s"
fix("2001", "remove number 2001/F")
rings "2001"
