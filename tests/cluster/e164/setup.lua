-- Precedes each other scenario of this directory; see ../test_e164.c.
local c = cluster [==[ return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	phones = { { "SEP1", count = 4, dn = "\\+14085550101" } },
	ports = { { "PORT1", dn = "\\+14085556001" } },
	route_points = { { "QUEUE", dn = "\\+14085555000" }, { "MENU", dn = "\\+14085555100" } },
	park_numbers = { { "\\+1408555770X", node = "ccm1" } },
	line_groups = { { "desks", members = { "+14085550104" } } },
	hunt_lists = { { "desks", line_groups = { "desks" } } },
	hunt_pilots = { { "\\+14085557000", hunt_list = "desks" } },
	users = {
		desk = { password = "desk", groups = { "Standard CTI Enabled" }, devices = { "SEP1", "SEP2", "QUEUE" } },
		sales = { password = "sales", display = "Sales", devices = { "SEP2" } },
		ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" },
			devices = { "MENU", "PORT1", "SEP3" } },
	},
	apps = {
		desk = { kind = "attendant", ctimanagers = { "ccm1" },
			config = { phone = "SEP1", queue = "QUEUE", watch = { "SEP2" } } },
		ivr = { kind = "ivr", ctimanagers = { "ccm1" }, config = {
			route_point = "MENU", ports = { "PORT1", count = 1 }, customers = "tests/cluster/e164/customers.sql",
			agents = { orders = { "SEP3" } }, operator = "\\+14085557000",
			menus = { welcome = { say = "Hello, {name}.", keys = { ["1"] = "orders", ["0"] = "operator" } } },
		} },
	},
} ]==]
local caller, member = c:phone "SEP2", c:phone "SEP4"
settle "10s"

local function member_answers()
	expect(member, "StationCallState", { state = "RingIn" }, within "2s")
	member:answer()
	expect(caller, "StationCallInfo", { called_party = "+14085550104" }, within "2s")
	caller:hangup()
	settle "5s"
end
