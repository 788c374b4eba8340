-- APP-04: where the phone of an agent has several lines, the ivr sent its callers to the last one.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000002", lines = { { dn = "1002" }, { dn = "1502" } } } },
	route_points = { { "CTIRP_5100", dn = "5100" } },
	ports = { { "CTIP_6101", dn = "6101" } },
	users = { hotline = { application = true, password = "hotline", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5100", "CTIP_6101", "SEP000000000002" } } },
	apps = { hotline = { kind = "ivr", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5100", ports = { "CTIP_6101" }, agents = { all = { "SEP000000000002" } },
		menus = { welcome = { say = "Your order?", seconds = 30, collect = "order", digits = 1, next = "all" } },
	} } },
}
]])
local ivr, caller, agent = c:app "hotline", c:phone "SEP000000000001", c:phone "SEP000000000002"

expect(ivr, "Shown", { text = "1 of 1 ports are in service" })
expect(ivr, "LineInService", { device = "SEP000000000002", dn = "1502" })
local m = mark()
caller:call "5100"
expect(caller, "MediaHeard", { said = "Your order?" }, from(m))
caller:dial "1"
expect(ivr, "Shown", { text = "1001 goes to 1002" }, from(m), clause "APP-04")
expect(agent, "StationCallState", { state = "RingIn" }, from(m), clause "APP-04")
