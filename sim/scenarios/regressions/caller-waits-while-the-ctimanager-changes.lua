-- APP-08: a caller of the ivr waited for an agent when its CTIManager died. The agent was free when his phone was back, and the caller's
-- call came back after it: nobody gave him to the agent any more, and he waited for ever.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { west = { "ccm1" }, east = { "ccm2" } },
	pools = { west = "west", east = "east" },
	phones = { { "SEP000000000001", count = 2, dn = "1001", pool = "west" }, { "SEP000000000003", dn = "1003", pool = "east" } },
	ports = { { "CTIP_6001", dn = "6001", pool = "west" } },
	route_points = { { "CTIRP_5000", dn = "5000", pool = "west" } },
	users = { hotline = { application = true, password = "hotline", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000", "CTIP_6001", "SEP000000000003" } } },
	apps = { hotline = { kind = "ivr", ctimanagers = { "ccm1", "ccm2" }, config = {
		route_point = "CTIRP_5000", ports = { "CTIP_6001" }, agents = { all = { "SEP000000000003" } },
		menus = { welcome = { say = "Your order?", seconds = 1, silence = "all" } },
	} } },
}
]])
local ivr = c:app "hotline"
local caller, friend, agent = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"

expect(ivr, "Shown", { text = "1 of 1 ports are in service" })
expect(ivr, "LineInService", { device = "SEP000000000003" })
local m = mark()
friend:call "1003"
expect(agent, "StationCallState", { state = "RingIn" }, from(m))
agent:answer()
expect(friend, "MediaStreamStarted", from(m))
caller:call "5000"
expect(ivr, "Shown", { text = "1001 waits for an agent of all" }, within "20s", from(m))

c:slow("ccm1:callmanager", "ccm2:ctimanager", "500ms")
m = mark()
c:kill "ccm1:ctimanager"
friend:hangup()
expect(agent, "StationCallState", { state = "RingIn" }, within "10s", from(m), clause "APP-08")
agent:answer()
expect(caller, "MediaStreamStarted", from(m), clause "APP-08")
