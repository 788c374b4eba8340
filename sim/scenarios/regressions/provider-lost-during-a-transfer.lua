-- CAL-04: a call is transferred to a port whose application loses its CTIManager before the new
-- party sends anything. The port has restarted reception but does not transmit, so the end of the
-- peer's stream is never reported. It must close the stream anyway. Seed 15976725.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000002", dn = "1002" } },
	ports = { { "CTIP_6001", dn = "6001" } },
	route_points = { { "CTIRP_5000", dn = "5000" } },
	users = { desk = { password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000", "CTIP_6001" } } },
	apps = { desk = { kind = "autoattendant", ctimanagers = { "ccm2", "ccm1" }, config = {
		route_point = "CTIRP_5000", ports = { "CTIP_6001" }, operator = "1001",
		menus = { welcome = { say = "Hello", keys = { ["1"] = "1001" } } },
	} } },
}
]]
local agent, caller = c:phone "1001", c:phone "1002"
c:wait_for_apps()

caller:call "1001"
expect(agent, "StationCallState", { state = "RingIn" })
agent:answer()
expect(agent, "MediaStreamStarted")
agent:transfer "6001"
expect(agent, "MediaHeard", { said = "Hello" })

c:unplug "SEP000000000002"
agent:transfer()
advance "100ms"
c:kill "ccm2:ctimanager"
c:cut("ccm1:ctimanager", "ccm1:callmanager") -- the backup cannot report the call
advance "20s"
c:rest()
