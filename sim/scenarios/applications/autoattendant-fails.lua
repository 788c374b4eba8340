-- With callers in its menus, an auto attendant loses its CTIManager, its CallManager and its life. It tells who runs
-- it what happens, and serves callers again as soon as it can.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm1", "ccm2" }, phones = { "ccm3" } },
	pools = { devices = "devices", phones = "phones" },
	phones = { { "SEP000000000001", count = 4, dn = "1001", pool = "phones" } },
	route_points = { { "CTIRP_5000", dn = "5000", cfna = "1001", cfof = "1001", ring = 60, pool = "devices" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001", pool = "devices" } },
	users = { aa = { application = true, password = "aa", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002" } } },
	apps = { aa = { kind = "autoattendant", ctimanagers = { "ccm1", "ccm2" }, config = {
		route_point = "CTIRP_5000", ports = { "CTIP_6001", "CTIP_6002" },
		menus = { welcome = { say = "Whom do you want?", seconds = 30, dial = { "1XXX" } } },
	} } },
}
]])
local aa = c:app "aa"
local a  = c:phone "SEP000000000002"
local b  = c:phone "SEP000000000003"
local operator = c:phone "SEP000000000001"

local function shows(text, by, m)
	return expect(aa, "Shown", { text = text }, within(by), from(m), clause "APP-08")
end
local function is_asked(phone, m)
	expect(phone, "MediaHeard", { said = "Whom do you want?" }, from(m), clause "APP-03")
end
local function reaches(phone, other, number)
	local m = mark()
	phone:dial(number)
	expect(other, "StationCallState", { state = "RingIn" }, from(m), clause "APP-08")
	other:answer()
	expect(other, "MediaStreamStarted", from(m))
	phone:hangup()
	expect(other, "StationCallState", { state = "OnHook" }, from(m))
end

expect(aa, "Shown", { text = "2 of 2 ports are in service" })
local m = mark()
a:call "5000"
is_asked(a, m)

say "The auto attendant's CTIManager fails: the caller hears the prompt again and continues."
m = mark()
c:kill("ccm1", "ctimanager")
shows("the CTIManager of node 1 is lost; going to the next one", "5s", m)
shows("connected to the CTIManager of node 2", "10s", m)
is_asked(a, m)
reaches(a, b, "1003")

say "The CallManager of its devices fails: the caller is asked to call again."
m = mark()
a:call "5000"
is_asked(a, m)
m = mark()
c:kill("ccm1", "callmanager")
shows("CTIRP_5000 is out of service: CALLMANAGER_FAILURE", "5s", m)
expect(a, "MediaHeard", { said = "We are sorry, this call cannot go on. Please call again." }, from(m),
	clause "APP-08")
shows("CTIRP_5000 is in service at node 2", "10s", m)
shows("2 of 2 ports are in service", "10s", m)
a:wait_for_state "IDLE"
m = mark()
a:call "5000"
is_asked(a, m)

say "The auto attendant fails: the operator takes the calls until it restarts."
c:kill "app:aa"
a:wait_for_state "IDLE"
m = mark()
b:call "5000"
expect(operator, "StationCallState", { state = "RingIn" }, from(m), clause "APF-04")
b:hangup()
m = mark()
c:start "app:aa"
shows("2 of 2 ports are in service", "20s", m)
b:call "5000"
is_asked(b, m)
reaches(b, a, "1002")
