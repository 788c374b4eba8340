-- CMF-12: a link that is cut in one direction while it is being opened goes out of service.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Node Boot Time"] = 0,
	},
}
]], { seed = "2015", speed = 10 })

c:power_off("ccm2")
c:start("ccm2", { no_wait = true })
advance "2ms"
c:cut("ccm2:ctimanager", "ccm1:callmanager", { one_way = true })
advance "45s"
c:rest({ prove = true })
