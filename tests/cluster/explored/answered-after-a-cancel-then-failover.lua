-- A SIP phone cancels a call that is answered at the same time, and then loses its CallManager. It
-- has no stream to preserve.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm2" },
		g2 = { "ccm2", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001", sip = true, dial_rules = "plan" },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
	},
}
]], { seed = "15543963", speed = 4 })

c:slow("ccm2:callmanager", "phones", "1860ms")
c:phone("SEP000000000001"):call("1002")
advance "2s"
c:phone("SEP000000000001"):hangup()
advance "1ms"
c:phone("SEP000000000002"):answer()
advance "2s"
c:kill("ccm2:callmanager")
advance "1ms"
c:rest({ prove = true })
