start { parameters = { ["Station Standby KeepAlive Interval"] = 1000 } }
local m = mark()
c:power_off "ccm1"
c:power_off "ccm2"
local times = move(sccp, "ccm3", m, 22, 75)
assert(times[2] >= 44000)
c:rest()

c:freeze("ccm2", "callmanager")
advance "2001s"
m = mark()
c:kill("ccm1", "callmanager")
move(sccp, "ccm3", m, 0, 1)
move(sip, "ccm3", m, 0, 1)
