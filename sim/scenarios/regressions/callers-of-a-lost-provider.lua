-- APP-03: an autoattendant whose user may not log in any more went on giving ports to those who waited, was refused at once,
-- gave them one again, and so on: it did nothing else, for ever. Who had been at a port counted as there ever after.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 3, dn = "1001" } },
	route_points = { { "CTIRP_5800", dn = "5800" } },
	ports = { { "CTIP_6801", dn = "6801" } },
	users = { desk = { password = "secret", groups = { "Standard CTI Enabled" }, devices = { "CTIRP_5800", "CTIP_6801" } } },
	apps = { desk = { kind = "autoattendant", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5800", ports = { "CTIP_6801" }, menus = { welcome = { say = "Whom?", keys = { ["1"] = "1001" } } },
	} } },
}
]])
local desk = c:app "desk"
local first, second = c:phone "SEP000000000002", c:phone "SEP000000000003"

expect(desk, "Shown", { text = "1 of 1 ports are in service" })
first:call "5800"
expect(first, "MediaHeard", { said = "Whom?" })
second:call "5800"
expect(desk, "Shown", { text = "1003 waits: no port is free" })
c:leave_group("desk", "Standard CTI Enabled")
expect(desk, "ProviderClosed")
second:hangup()
local m = mark()
c:join_group("desk", "Standard CTI Enabled")
expect(desk, "Shown", { text = "1 of 1 ports are in service" }, within "20s", from(m), clause "APP-08")
first:call "5800"
expect(first, "MediaHeard", { said = "Whom?" }, from(m), clause "APP-03")
