-- The hunt lists run on ccm3, then ccm2. When ccm3 dies, an answered call is not affected and the
-- circular order continues on ccm2. When ccm2 dies too, the pilot is out of service.
local c = cluster "hunting"
local a, b = c:phone "1001", c:phone "1002"
local first, second = c:phone "1011", c:phone "1012"

a:call "7001"
expect(first, "StationCallState", { state = "RingIn" }, clause "HNT-03")
first:answer()
expect(a, "MediaStreamStarted")

c:kill("ccm3", "callmanager")
expect(c, "SDLLinkOOS", { NodeID = "ccm3" })
a:hold()
expect(a, "StationCallState", { state = "Hold" }, clause "HNT-11 CAL-02")
a:hangup()

b:call "7001"
expect(second, "SipInvite", clause "HNT-03 HNT-10")
b:hangup()
expect(second, "SipCancel")

c:kill("ccm2", "callmanager")
expect(first, "StationRegisterAck")
local m = mark()
b:call "7001"
expect(b, "StationStartTone", { tone = "ReorderTone" }, clause "HNT-10")
b:hangup()
assert(seen(first, "StationCallState", { state = "RingIn" }, from(m)) == 0)

c:start("ccm3", "callmanager")
settle "10s"
b:call "7003"
expect(first, "StationCallState", { state = "RingIn" }, clause "HNT-05 HNT-10")
b:hangup()
