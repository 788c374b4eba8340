-- A port leaves for a rehome, but its new group is down. When that group changes again, the port is
-- opened at the best member, and not at the target of that rehome.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g1 = { "ccm1", "ccm3" } },
	pools = { p1 = "g1" },
	ports = { { "P1", pool = "p1", dn = "6001" } },
	users = {
		a = { application = true, password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "P1" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { speed = 10 })
local a = c:app("a", { ctimanagers = { "ccm1" } })

c:kill("ccm1:callmanager")
c:kill("ccm2:callmanager")
advance "200ms"
a:open("P1")
advance "200ms"
c:set_group("g1", "ccm2")
advance "2s"
c:start("ccm1:callmanager", { no_wait = true })
advance "2ms"
advance "3s"
c:predicted("DEVICE_MOVES", "watch only|watch DeviceInService@CtiApplication node")
c:set_group("g1", "ccm3,ccm1")
advance "2s"
c:predicted("DEVICE_MOVES", "*DeviceInService*: 3|nothing else")
c:rest({ prove = true })
