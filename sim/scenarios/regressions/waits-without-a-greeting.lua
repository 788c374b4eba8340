-- APP-05: an attendant's queue without a greeting did not accept its calls: nobody could wait there longer than the accept timer.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	route_points = { { "CTIRP_5000", dn = "5000" } },
	users = { rita = { password = "rita", groups = { "Standard CTI Enabled" }, devices = { "CTIRP_5000", "SEP000000000001" } } },
	apps = { rita = { kind = "attendant", ctimanagers = { "ccm1" },
		config = { phone = "SEP000000000001", queue = "CTIRP_5000" } } },
}
]])
local rita, caller = c:app "rita", c:phone "SEP000000000002"

expect(rita, "LineInService", { device = "CTIRP_5000" })
local m = mark()
caller:call "5000"
expect(caller, "StationCallState", { state = "RingOut" }, from(m), clause "RTP-09")
never(rita, "CallClosed", within(scaled "6s"), from(m), clause "APP-05")
rita:take()
expect(rita, "Shown", { text = "connected with 1002" }, from(m), clause "APP-05")
