-- Report R9 of docs/internals/sources.md. The only CallManager of a cluster stops. Phones with SRST register with
-- their router and can still call each other. When the CallManager is back, they return after the
-- Connection Monitor Duration: 120 s, unless their pool sets another.
local c = cluster [[ return {
	nodes = { "ccm1" },
	groups = { only = { "ccm1" } },
	pools = { usual = "only", hasty = "only" },
	sites = { office = { pools = {
		{ "usual", srst = true },
		{ "hasty", srst = true, connection_monitor = 10 },
	} } },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "usual" },
		{ "SEP000000000002", dn = "1002", pool = "hasty" },
	},
} ]]
local usual, hasty = c:phone "1001", c:phone "1002"

local m = mark()
c:kill("ccm1", "callmanager")
expect(usual, "StationRegisterAck", { node = "office:srst" }, from(m), within "17s", clause "WAN-05")
expect(hasty, "StationRegisterAck", { node = "office:srst" }, from(m), within "17s", clause "WAN-05")

usual:call "1002"
expect(hasty, "StationCallState", { state = "RingIn" }, within "3s", clause "WAN-06")
hasty:answer()
expect(usual, "StationCallState", { state = "Connected" }, within "3s", clause "WAN-06")
usual:hangup()
expect(hasty, "StationCallState", { state = "OnHook" }, within "3s")

m = mark()
c:start("ccm1", "callmanager")
local online = expect(c, "CallManagerOnline", from(m))
expect(hasty, "StationRegisterAck", { node = "ccm1" }, from(m), clause "WAN-08")
local back = expect(usual, "StationRegisterAck", { node = "ccm1" }, from(m), clause "WAN-08")
assert(back.at - online.at >= 119e9, "the phone returned before the Connection Monitor Duration")
