-- The clocks of a SIP phone and its CallManager differ by more than the grace of its registration.
-- The registration expires, and the phone registers again.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001", sip = true },
	},
}
]], { seed = "76099955", speed = 1 })

c:skew("phones", "-10%")
c:skew("ccm1:callmanager", "10%")
advance "225s"
c:rest({ prove = true })
