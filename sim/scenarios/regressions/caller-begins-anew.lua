-- APP-08: an autoattendant has one CTIManager, and that dies with a caller at a port. When it is back the caller was still
-- connected, but heard nothing, and the port was never free again. Now he begins anew. A caller who never says anything, here
-- a call that was parked and forgotten, kept his port for ever, too, when nobody else could take him.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", dn = "1001" } },
	route_points = { { "CTIRP_5800", dn = "5800" } },
	ports = { { "CTIP_6801", dn = "6801" } },
	park_numbers = { { "8810", node = "ccm1" } },
	users = { desk = { password = "secret", groups = { "Standard CTI Enabled" }, devices = { "CTIRP_5800", "CTIP_6801" } } },
	parameters = { ["Call Park Reversion Timer"] = 600 },
	apps = { desk = { kind = "autoattendant", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5800", ports = { "CTIP_6801" }, operator = "1009",
		menus = { welcome = { say = "Whom?", seconds = 1, wait = 1 } },
	} } },
}
]])
local desk, caller = c:app "desk", c:phone "SEP000000000001"

local function hears_the_menu(m)
	expect(caller, "MediaHeard", { said = "Whom?" }, from(m), clause "APP-08")
end

expect(desk, "Shown", { text = "1 of 1 ports are in service" })
local m = mark()
caller:call "5800"
hears_the_menu(m)
m = mark()
c:kill "ccm1:ctimanager"
c:start "ccm1:ctimanager"
expect(desk, "Shown", { text = "1 of 1 ports are in service" }, from(m))
hears_the_menu(m)
caller:park()
expect(desk, "Shown", { text = "1001 is hung up" }, within "60s", from(m), clause "APP-03")
m = mark()
caller:call "5800"
hears_the_menu(m)
