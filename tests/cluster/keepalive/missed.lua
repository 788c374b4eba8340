start { parameters = { ["Station KeepAlive Interval"] = 1, ["SIP Station KeepAlive Interval"] = 2,
	["SIP Station KeepAlive Delta"] = 0, ["Station Failed Node Avoid Time"] = 0 } }
local m = mark()
c:freeze("ccm1", "callmanager")
c:freeze("ccm2", "callmanager")
move(sccp, "ccm3", m, 2 + 22, 4 + 22)
move(sip, "ccm3", m, 32, 2 + 32 + 32)
m = mark()
c:thaw("ccm1", "callmanager")
move(sccp, "ccm1", m, 0, 61)
move(sip, "ccm1", m, 0, 6)
c:rest()
