-- A SIP phone dials and answers another call at once. The dialed call connects last, and must get the
-- phone's audio back.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
		{ "SEP000000000003", pool = "p1", dn = "1003", sip = true, dial_rules = "plan" },
	},
}
]], { seed = "49007413", speed = 4 })

c:phone("SEP000000000002"):call("1003")
advance "10ms"
c:freeze("ccm1:callmanager")
c:phone("SEP000000000003"):call("1001")
c:phone("SEP000000000003"):answer()
advance "1ms"
c:thaw("ccm1:callmanager", { batch = true })
c:phone("SEP000000000001"):answer()
advance "20s"
c:rest()
