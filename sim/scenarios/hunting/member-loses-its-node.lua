-- The node of a ringing member dies. The call moves to the next member, and the caller notices nothing.
local c = cluster "hunting"
local caller, lost, survivor = c:phone "1001", c:phone "1011", c:phone "1012"

local m = mark()
caller:call "7000"
expect(lost, "StationCallState", { state = "RingIn" }, clause "HNT-02")
c:kill("ccm2", "callmanager")
expect(survivor, "SipInvite", within "5s", clause "HNT-11")
survivor:answer()
expect(caller, "StationCallState", { state = "Connected" }, clause "HNT-11")
assert(seen(caller, "StationCallState", { state = "OnHook" }, from(m)) == 0)
caller:hangup()
expect(survivor, "SipBye")
