-- CAL-04: an ivr lost the phones of all its agents. Who waited for one of them then was left waiting for ever, and so was a call
-- that had been parked with it. Now the menu gives up, as for who presses nothing of use.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000081", dn = "1081" } },
	ports = { { "CTIP_6801", dn = "6801" } },
	route_points = { { "CTIRP_5800", dn = "5800" } },
	users = { desk = { password = "secret", groups = { "Standard CTI Enabled" }, devices = { "CTIRP_5800", "CTIP_6801", "SEP000000000081" } } },
	apps = { desk = { kind = "ivr", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5800", ports = { "CTIP_6801" }, agents = { all = { "SEP000000000081" } },
		menus = { welcome = { say = "Order?", seconds = 1, wait = 1, silence = "all" } },
	} } },
}
]])
local desk, caller, agent = c:app "desk", c:phone "SEP000000000001", c:phone "SEP000000000081"

expect(desk, "LineInService", { device = "SEP000000000081" })
local m = mark()
c:dissociate("desk", "SEP000000000081")
expect(desk, "LineClosed", { device = "SEP000000000081" }, from(m))
caller:call "5800"
expect(desk, "Shown", { text = "1001 waits for an agent of all" }, within "20s", from(m))
expect(desk, "Shown", { text = "1001 is hung up" }, within "30s", from(m), clause "CAL-04")
expect(caller, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-04")

-- Who waits while somebody is at work, but busy, stays.
m = mark()
c:associate("desk", "SEP000000000081")
expect(desk, "LineInService", { device = "SEP000000000081" }, within "20s", from(m))
agent:offhook()
caller:call "5800"
expect(desk, "Shown", { text = "1001 waits for an agent of all" }, within "20s", from(m))
never(desk, "Shown", { text = "1001 is hung up" }, within "15s", from(m), clause "APP-07")
agent:hangup()
expect(agent, "StationCallState", { state = "RingIn" }, from(m), clause "APP-07")
