-- An application opens N CTI ports. Their CallManager is killed, they fail over, it is started, and they
-- rehome.
local c = cluster(([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm1", "ccm2" } },
	pools = { devices = "devices" },
	ports = { { "CTIP_100001", count = %d, dn = "100001" } },
	users = { bench = { application = true, password = "bench",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } } },
	parameters = { ["Maximum Number of Registered Devices"] = 1000000,
		["Maximum Devices Per Provider"] = 1000000, ["Maximum Devices Per Node"] = 1000000,
		["Alarm Event Level"] = "All" },
}
]]):format(N), SHORT_TIMERS)
local app = c:app("bench", { ctimanagers = { "ccm3" } })
local LIMIT = "600s"

local m = mark()
for i = 1, N do
	app:open("CTIP_" .. 100000 + i)
end
expect(app, "LineInService", times(N), within(LIMIT), from(m))

m = mark()
c:kill("ccm1", "callmanager")
expect(app, "LineInService", times(N), within(LIMIT), from(m))

m = mark()
c:start("ccm1", "callmanager")
expect(app, "LineInService", times(N), within(LIMIT), from(m))
