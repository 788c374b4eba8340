-- The first part of each scenario in this directory.
strict(false) -- some scenarios provoke refusals
local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { first = { "ccm1", "ccm2" }, second = { "ccm2" }, third = { "ccm3" } },
	pools = { hq = "first", solo = "second", lobby = "third", far = "third" },
	sites = { branch = { pools = { { "far", srst = true } } } },
	gateways = { { "gw", protocol = "MGCP", pool = "lobby", channels = 1, answer = true } },
	pickup_groups = { { "desk", number = "7900" } },
	partitions = { "PSTN", "Staff", "Park" },
	search_spaces = { Lobby = { "Park" }, All = { "Staff", "PSTN", "Park" } },
	phones = {
		{ "SEP000000001001", dn = "1001", pool = "hq", css = "All" },
		{ "SEP000000001002", dn = "1002", pool = "solo", partition = "Staff" },
		{ "SEP000000001003", dn = "1003", pool = "hq", cfa = "1004" },
		{ "SEP000000001004", dn = "1004", pool = "hq", cfa = "1003" },
		{ "SEP000000001005", dn = "1005", pool = "hq", cfa = "1002" },
		{ "SEP000000001006", dn = "1006", pool = "solo", cfur = "1007" },
		{ "SEP000000001007", dn = "1007", pool = "hq", busy_trigger = 1 },
		{ "SEP000000002001", dn = "2001", pool = "lobby", css = "Lobby" },
		{ "SEP000000002002", dn = "2002", pool = "lobby", model = 8845 },
		{ "SEP000000003001", count = 2, dn = "3001", pool = "far", partition = "Staff", css = "All" },
	},
	route_points = { { "CTIRP_5000", dn = "5000", pool = "hq", cfna = "1007" } },
	users = { ivr = { application = true, password = "ivr", devices = { "CTIRP_5000" },
		groups = { "Standard CTI Enabled" } } },
	translations = { { "0", mask = "1002" }, { "61", mask = "62" }, { "62", mask = "61" } },
	line_groups = {
		{ "Agents", algorithm = "top_down", not_available = "stop", members = { "1006", "1007" } },
		{ "Ring", algorithm = "circular", members = { "1007", "2002" } },
	},
	hunt_lists = {
		{ "Support", line_groups = { "Agents" }, group = "first" },
		{ "Sales", line_groups = { "Ring" }, group = "second" },
		{ "Closed", line_groups = { "Ring" }, group = "first", enabled = false },
	},
	hunt_pilots = {
		{ "7000", hunt_list = "Support" }, { "7001", hunt_list = "Sales" },
		{ "7002", hunt_list = "Closed" }, { "7003", hunt_list = "Sales", partition = "Staff" },
	},
	park_numbers = { { "88XX", node = "ccm1", partition = "Park" } },
	sip_trunks = {
		{ "main", destinations = { "127.c.0.85" }, pool = "solo" },
		{ "spare", destinations = { "127.c.0.86" }, pool = "hq", prefix = "10" },
	},
	route_groups = { { "carriers", trunks = { "main", "spare" }, algorithm = "top_down" } },
	route_lists = { { "pstn", route_groups = { "carriers" }, group = "first" } },
	route_patterns = {
		{ "9.1XXXXXXXXXX", route_list = "pstn", partition = "PSTN", discard = "PreDot" },
		{ "9.0!", route_list = "pstn", block = true },
		{ "8.1XX", gateway = "gw" }, { "900", block = true },
	},
} ]]

local function says(text, ...)
	for _, words in ipairs { ... } do
		assert(text:gsub("%s+", " "):find(words, 1, true), "no '" .. words .. "' in: " .. text)
	end
	return text
end

local function try(number, caller, ...)
	return says(c:why(number, { from = caller }), ...)
end

local function call(caller, number)
	c:phone(caller):call(number)
	advance "1s"
end

local function hangup(phone)
	c:phone(phone):hangup()
	advance "1s"
end

