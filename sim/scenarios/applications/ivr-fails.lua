-- A hotline with a caller in its menu and one who waits for an agent loses its CTIManager, its CallManager and its
-- life. Who is still there gets his agent; whoever runs it is told what happens.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm1", "ccm2" }, phones = { "ccm3" } },
	pools = { devices = "devices", phones = "phones" },
	phones = { { "SEP000000000001", count = 4, dn = "1001", pool = "phones" } },
	route_points = { { "CTIRP_5100", dn = "5100", cfna = "1001", cfof = "1001", ring = 60, pool = "devices" } },
	ports = { { "CTIP_6101", count = 2, dn = "6101", pool = "devices" } },
	users = { hotline = { application = true, password = "hotline", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5100", "CTIP_6101", "CTIP_6102", "SEP000000000004" } } },
	apps = { hotline = { kind = "ivr", ctimanagers = { "ccm1", "ccm2" }, config = {
		route_point = "CTIRP_5100", ports = { "CTIP_6101", "CTIP_6102" }, customers = "customers",
		agents = { all = { "SEP000000000004" } },
		menus = { welcome = { say = "Your order?", seconds = 30, collect = "order", digits = 2, next = "all" } },
	} } },
}
]])
local ivr = c:app "hotline"
local a, b, agent = c:phone "SEP000000000002", c:phone "SEP000000000003", c:phone "SEP000000000004"

local function shows(text, by, m)
	return expect(ivr, "Shown", { text = text }, within(by), from(m), clause "APP-08")
end
local function is_asked(phone, m)
	expect(phone, "MediaHeard", { said = "Your order?" }, from(m), clause "APP-04")
end
-- As data for a phone are shown in its event.
local function hex(text)
	return (text:gsub(".", function(letter) return ("%02x"):format(letter:byte()) end))
end
local function agent_talks_with(order, m)
	local sees = expect(agent, "StationUserToDeviceData", from(m), clause "APP-08")
	assert(sees.data:find(hex("order: " .. order), 1, true), sees.data)
	agent:answer()
	expect(agent, "MediaStreamStarted", from(m))
end

expect(ivr, "Shown", { text = "2 of 2 ports are in service" })
expect(ivr, "LineInService", { device = "SEP000000000004" })

say "The IVR's CTIManager fails: the caller hears the prompt again and reaches an agent."
local m = mark()
a:call "5100"
is_asked(a, m)
m = mark()
c:kill("ccm1", "ctimanager")
shows("the CTIManager of node 1 is lost; going to the next one", "5s", m)
shows("connected to the CTIManager of node 2", "10s", m)
is_asked(a, m)
a:dial "47"
agent_talks_with("47", m)

say "The CallManager of the ports fails while the next caller is queued: that caller must call again."
m = mark()
b:call "5100"
is_asked(b, m)
b:dial "42"
shows("1003 waits for an agent of all", "5s", m)
m = mark()
c:kill("ccm1", "callmanager")
shows("CTIRP_5100 is out of service: CALLMANAGER_FAILURE", "5s", m)
expect(b, "MediaHeard", { said = "We are sorry, this call cannot go on. Please call again." }, from(m),
	clause "APP-08")
shows("2 of 2 ports are in service", "10s", m)
b:wait_for_state "IDLE"
m = mark()
b:call "5100"
is_asked(b, m)
b:dial "42"
shows("1003 waits for an agent of all", "5s", m)
a:hangup()
agent_talks_with("42", m)
agent:hangup()

say "The IVR fails, and serves callers again after a restart."
c:kill "app:hotline"
m = mark()
c:start "app:hotline"
shows("2 of 2 ports are in service", "20s", m)
expect(ivr, "LineInService", { device = "SEP000000000004" }, from(m))
m = mark()
a:call "5100"
is_asked(a, m)
a:dial "47"
agent_talks_with("47", m)
a:hangup()
