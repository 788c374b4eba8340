-- Report R10 of docs/internals/sources.md. A subscriber spends three seconds in Code Yellow and refuses 26
-- calls. The administrator finds only an alarm: no phone has moved, and no call was dropped.
local c = cluster "two-groups"
local talker, listener = c:phone "2001", c:phone "1001"
local callers = { c:phone "2002", c:phone "2003" }

talker:call "1001"
expect(listener, "StationCallState", { state = "RingIn" })
listener:answer()
expect(talker, "MediaStreamStarted")

local overloaded = mark()
c:overload "ccm2"
local entry = expect(c, "CodeYellowEntry", { NodeID = "ccm2", ExpectedAverageDelay = "100",
	EntryLatency = "20", TotalCodeYellowEntry = "1" }, clause "OVL-01")
for i = 1, 26 do
	local caller = callers[i % 2 + 1]
	caller:call "1002"
	expect(caller, "StationStartTone", { tone = "ReorderTone" }, clause "OVL-02")
	caller:hangup()
	expect(caller, "StationCallState", { state = "OnHook" })
end
never(talker, "MediaStreamStopped", within "3s", from(overloaded), clause "OVL-03")

c:relieve "ccm2"
local exit = expect(c, "CodeYellowExit", { NodeID = "ccm2", ExpectedAverageDelay = "0",
	EntryLatency = "20", ExitLatency = "8", SampleSize = "10",
	NumberofCallsRejectedDuetoCallThrottling = "26", TotalCodeYellowExit = "1",
	HighPriorityQueueDepth = "0", NormalPriorityQueueDepth = "0", LowPriorityQueueDepth = "0" },
	clause "OVL-04")
assert(math.abs(tonumber(exit.TimeSpentinCodeYellow) - (exit.at - entry.at) / 1e6) <= 1)
assert(seen(c, "SDLLinkOOS", from(overloaded)) == 0)
assert(seen(talker, "StationRegisterAck", from(overloaded)) == 0)

callers[1]:call "1002"
expect(c:phone "1002", "StationCallState", { state = "RingIn" }, clause "OVL-01")
