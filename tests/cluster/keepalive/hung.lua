start()
local m = mark()
c:freeze("ccm1", "callmanager")
sccp[1]:call "3001"
local times = move(sccp, "ccm2", m, 60, 91)
assert(times[4] - times[1] > 2000)
move(sip, "ccm2", m, 32, 148)
advance "100s"
local thawed = mark()
c:thaw("ccm1", "callmanager")
move(sip, "ccm1", thawed, 0, 121)
move(sccp, "ccm1", m, 660, 752)
assert(seen(other, "StationCallState", from(m)) == 0)
c:rest()
