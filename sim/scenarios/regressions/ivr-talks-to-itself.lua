-- CAL-04: two ports of an IVR were connected to each other. When it lost its provider, each stream
-- waited for the other one to end.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	ports = { { "CTIP_6801", count = 2, dn = "6801" } },
	route_points = { { "CTIRP_5800", dn = "5800" } },
	users = { desk = { password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5800", "CTIP_6801", "CTIP_6802", "SEP000000000002" } } },
	apps = {
		desk = { kind = "ivr", ctimanagers = { "ccm1" }, config = { route_point = "CTIRP_5800",
			ports = { "CTIP_6801", "CTIP_6802" }, agents = { all = { "SEP000000000002" } },
			menus = { welcome = { say = "Order?", silence = "all" } } } },
	},
}
]]
local caller, desk = c:phone "1001", c:app "desk"

c:wait_for_apps()
caller:call "6801"
expect(caller, "MediaStreamStarted")
caller:transfer "6802"
expect(caller, "MediaStreamStarted")
caller:transfer()
expect(desk, "MediaStreamStarted", times(2))
c:drop_link("app:desk", "ccm1:ctimanager")
expect(desk, "ProviderOutOfService")
c:rest()
