-- Three hundred callers at once are in the menus of an auto attendant. One more waits, ringing, and is served as soon as
-- somebody hangs up.
local callers = 300
local c = cluster(([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { all = { "ccm1", "ccm2" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = %d, dn = "1001" } },
	route_points = { { "CTIRP_5000", dn = "5000", ring = 60, max_calls = 1000, busy_trigger = 1000 } },
	ports = { { "CTIP_6001", count = %d, dn = "6001" } },
	parameters = { ["CTI New Call Accept Timer"] = 60 },
	users = { aa = { application = true, password = "aa",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } } },
	apps = { aa = { kind = "autoattendant", ctimanagers = { "ccm1", "ccm2" }, config = {
		route_point = "CTIRP_5000", ports = { "CTIP_6001", count = %d },
		menus = { welcome = { say = "Whom do you want?", seconds = 300, dial = { "1XXX" } } },
	} } },
}
]]):format(callers + 1, callers, callers))
local aa = c:app "aa"

expect(aa, "Shown", { text = callers .. " of " .. callers .. " ports are in service" })
local m = mark()
for i = 1, callers do
	c:phone(("SEP%012d"):format(i)):call "5000"
end
local latest
for i = 1, callers do
	local heard = expect(c:phone(("SEP%012d"):format(i)), "MediaHeard", from(m), clause "APP-03")
	latest = latest and latest.at > heard.at and latest or heard
end
took("first call to last greeting", m, latest)
local last = c:phone(("SEP%012d"):format(callers + 1))
last:call "5000"
expect(aa, "Shown", { text = (1001 + callers) .. " waits: no port is free" }, clause "APP-03")
c:phone("SEP000000000001"):hangup()
expect(last, "MediaHeard", clause "APP-03")
