-- Callers hang up on their way: to the only port of a hotline, and to its only agent. The next one gets the port, and the
-- agent, who is shown his record and not that of the one who never came.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 3, dn = "1001" } },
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
local ivr, agent = c:app "hotline", c:phone "SEP000000000001"
local rash, patient = c:phone "SEP000000000002", c:phone "SEP000000000003"

local function is_asked(phone, m)
	expect(phone, "MediaHeard", { said = "Your order?" }, within "12s", from(m), clause "APP-03")
end

expect(ivr, "Shown", { text = "1 of 1 ports are in service" })
expect(ivr, "LineInService", { device = "SEP000000000001" })
c:slow("app:hotline", "ccm1:ctimanager", "100ms")

say "A caller hangs up during the redirect to a port: the next caller gets that port."
local m = mark()
rash:call "5100"
expect(ivr, "CallRedirect", from(m))
rash:hangup()
m = mark()
patient:call "5100"
is_asked(patient, m)

say "A caller hangs up during the redirect to an agent: the agent sees the next caller's record."
patient:dial "1"
expect(ivr, "Shown", { text = "1003 goes to 1001" }, from(m))
patient:hangup()
m = mark()
rash:call "5100"
is_asked(rash, m)
rash:dial "2"
expect(ivr, "Shown", { to = "1001", text = "number: 1002, order: 2" }, within "15s", from(m), clause "APP-04")
agent:answer()
expect(agent, "MediaStreamStarted", from(m))
