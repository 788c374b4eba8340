start { parameters = { ["Station Registration Rate"] = 2 } }
local first = expect(sip[4], "SipRegisterOk", within "1ms")
assert(first.at < 1e8)
local m = mark()
c:kill("ccm1", "callmanager")
local times = move(sccp, "ccm2", m, 0, 4)
for _, ms in ipairs(move(sip, "ccm2", m, 0, 4)) do
	times[#times + 1] = ms
end
table.sort(times)
assert(times[1] < 50)
for i = 2, 8 do
	assert(math.abs(times[i] - times[i - 1] - 500) < 20)
end

sccp[1]:call "3001"
expect(other, "StationCallState", { state = "RingIn" }, within "1s")
other:answer()
m = mark()
c:start("ccm1", "callmanager")
times = move({ sccp[2], sccp[3], sccp[4] }, "ccm1", m, 60, 124)
assert(times[3] - times[1] > 2000)
move(sip, "ccm1", m, 60, 184)
assert(seen(sccp[1], "StationRegisterAck", from(m)) == 0)
m = mark()
sccp[1]:hangup()
move({ sccp[1] }, "ccm1", m, 0, 1)
