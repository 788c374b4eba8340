-- APP-03: where a port has several lines, the auto attendant sent its callers to the last one.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", dn = "1001" } },
	route_points = { { "CTIRP_5100", dn = "5100" } },
	ports = { { "CTIP_6101", lines = { { dn = "6101" }, { dn = "6501" } } } },
	users = { desk = { application = true, password = "desk", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5100", "CTIP_6101" } } },
	apps = { desk = { kind = "autoattendant", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5100", ports = { "CTIP_6101" }, menus = { welcome = { say = "Welcome.", seconds = 30 } },
	} } },
}
]])
local desk, caller = c:app "desk", c:phone "SEP000000000001"

expect(desk, "LineInService", { device = "CTIRP_5100" })
expect(desk, "LineInService", { device = "CTIP_6101", dn = "6501" })
local m = mark()
caller:call "5100"
expect(desk, "NewCall", { device = "CTIP_6101", dn = "6101" }, from(m), clause "APP-03")
expect(caller, "MediaHeard", { said = "Welcome." }, from(m), clause "APP-03")
