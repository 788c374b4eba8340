-- N callers at once call an auto attendant, each gets a port of his own: until the last of them is greeted.
local c = cluster(([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { one = { "ccm1" }, two = { "ccm2" } },
	pools = { one = "one", two = "two" },
	phones = { { "SEP000000000001", count = %d, dn = "10001", pool = "one" } },
	route_points = { { "CTIRP_5000", dn = "5000", ring = 60, max_calls = 5000, busy_trigger = 5000, pool = "two" } },
	ports = { { "CTIP_60001", count = %d, dn = "60001", pool = "two" } },
	users = { aa = { application = true, password = "aa",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } } },
	apps = { aa = { kind = "autoattendant", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5000", ports = { "CTIP_60001", count = %d },
		menus = { welcome = { say = "Whom do you want?", seconds = 300 } },
	} } },
}
]]):format(N, N, N), SHORT_TIMERS)

expect(c:app "aa", "Shown", { text = N .. " of " .. N .. " ports are in service" }, within "60s")
local m, last = mark(), nil
for i = 1, N do
	c:phone(("SEP%012d"):format(i)):call "5000"
end
for i = 1, N do
	local heard = expect(c:phone(("SEP%012d"):format(i)), "MediaHeard", within "60s", from(m))
	last = last and last.at > heard.at and last or heard
end
took("all are greeted", m, last)
