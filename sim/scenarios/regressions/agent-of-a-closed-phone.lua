-- APP-04: an agent whose phone was taken from the ivr during a call, and given back after it, counted as busy ever after.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	route_points = { { "CTIRP_5800", dn = "5800" } },
	ports = { { "CTIP_6801", dn = "6801" } },
	users = { desk = { password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5800", "CTIP_6801", "SEP000000000002" } } },
	apps = { desk = { kind = "ivr", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5800", ports = { "CTIP_6801" }, agents = { all = { "SEP000000000002" } },
		menus = { welcome = { say = "Your order?", collect = "order", digits = 1, next = "all" } },
	} } },
}
]])
local desk = c:app "desk"
local caller, agent = c:phone "SEP000000000001", c:phone "SEP000000000002"

local function reaches_the_agent()
	local m = mark()
	caller:call "5800"
	expect(caller, "MediaHeard", { said = "Your order?" }, from(m))
	caller:dial "7"
	expect(agent, "StationCallState", { state = "RingIn" }, from(m), clause "APP-04")
	agent:answer()
	expect(caller, "MediaStreamStarted", from(m))
end

expect(desk, "LineInService", { device = "SEP000000000002" })
reaches_the_agent()
c:dissociate("desk", "SEP000000000002")
expect(desk, "DeviceClosed", { device = "SEP000000000002" })
caller:hangup()
local m = mark()
c:associate("desk", "SEP000000000002")
expect(desk, "LineInService", { device = "SEP000000000002" }, within "20s", from(m))
reaches_the_agent()
