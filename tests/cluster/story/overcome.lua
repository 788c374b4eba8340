-- A port closes while it is offered a call, which is forwarded. An application ends the call later.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = { { "CALLER", pool = "p", dn = "1001" }, { "DESK", pool = "p", dn = "1002" } },
	ports = {
		{ "TO_DESK", pool = "p", lines = { { dn = "6001", cfna = "1002" } } },
		{ "TO_TRUNK", pool = "p", lines = { { dn = "6002", cfna = "4000" } } },
	},
	sip_trunks = {
		{ "down", destinations = { "127.c.0.92:5060" }, pool = "p", all_nodes = true, ping = true },
		{ "spare", destinations = { "127.c.0.91:5060" }, pool = "p", transport = "udp" },
	},
	route_groups = { { "out", trunks = { "down", "spare" }, algorithm = "top_down" } },
	route_lists = { { "list", route_groups = { "out" }, group = "g" } },
	route_patterns = { { "4XXX", route_list = "list" } },
	users = { u = { application = true, password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "CALLER", "TO_DESK", "TO_TRUNK" } } },
}
]]
local app = c:app("app", { user = "u", ctimanagers = { "ccm1" } })
app:open "CALLER"

local function forward(port, number)
	app:open(port, { media = "dynamic" })
	advance "1s"
	c:phone("CALLER"):call(number)
	advance "1s"
	app:close(port)
	advance "1s"
end

local function story(id)
	return (c:why(id):gsub("%s+", " "))
end

forward("TO_DESK", "6001")
c:phone("DESK"):answer()
advance "1s"
app:drop "CALLER"
advance "1s"
assert(story("1|1"):find "Call 1|1 ended at", story "1|1")

-- The same holds if a route list has skipped a trunk on the way.
advance "2m"
forward("TO_TRUNK", "6002")
app:drop "CALLER"
advance "1s"
c:rest { why = true }
assert(story("1|4"):find "no destination that answered", story "1|4")
assert(story("1|4"):find "Call 1|4 ended unanswered", story "1|4")
