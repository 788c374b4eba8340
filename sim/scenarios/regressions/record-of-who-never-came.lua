-- APP-04: a caller hung up as he was sent to an agent. A colleague called the agent next, who was shown the caller's record then, as
-- if it were of the colleague.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 4, dn = "1001" } },
	route_points = { { "CTIRP_5100", dn = "5100" } },
	ports = { { "CTIP_6101", dn = "6101" } },
	users = { hotline = { application = true, password = "hotline", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5100", "CTIP_6101", "SEP000000000001" } } },
	apps = { hotline = { kind = "ivr", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5100", ports = { "CTIP_6101" }, agents = { all = { "SEP000000000001" } },
		menus = { welcome = { say = "Your order?", seconds = 30, collect = "order", digits = 1, next = "all" } },
	} } },
}
]])
local ivr, agent, caller, colleague = c:app "hotline", c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"

expect(ivr, "Shown", { text = "1 of 1 ports are in service" })
expect(ivr, "LineInService", { device = "SEP000000000001" })
local m = mark()
caller:call "5100"
expect(caller, "MediaHeard", { said = "Your order?" }, from(m))
-- He has that long to hang up.
c:slow("app:hotline", "ccm1:ctimanager", "1s")
caller:dial "1"
expect(ivr, "Shown", { text = "1002 goes to 1001" }, from(m))
caller:hangup()
m = mark()
colleague:call "1001"
expect(agent, "StationCallState", { state = "RingIn" }, from(m))
never(ivr, "Shown", { to = "1001" }, within "4s", from(m), clause "APP-04")
