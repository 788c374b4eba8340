-- An unplugged phone loses its stream, so it has nothing to preserve when its CallManager fails later.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1", "ccm2" } },
	pools = { p1 = "g1" },
	phones = { { "SEP000000001001", dn = "1001", count = 2 } },
	parameters = {
		["Station Boot Time"] = 3,
		["Station Registration Rate"] = 0,
	},
}
]], { speed = 1 })

c:phone("SEP000000001001"):call("1002")
advance "10ms"
c:phone("SEP000000001002"):answer()
advance "10ms"
c:phone("SEP000000001001"):unplug()
c:phone("SEP000000001001"):plug()
advance "5s"
c:kill("ccm1:callmanager")
c:rest({ prove = true })
