-- The far end of a trunk refuses a call, reaches an extension through the auto attendant, and finds
-- the second node when the first has died.
local c = cluster "sip-lab"
expect(c:app "aa", "LineInService", times(5))
local far = c:outside("lab-trunk", { respond = "486", transport = "tcp" })
local desk = c:phone "1001"

desk:call "95551"
expect(far, "OutsideCall", { state = "Ended", called = "5551", status = 486 })
expect(desk, "StationStartTone", { tone = "LineBusyTone" })
desk:hangup()

far:call "5000"
expect(far, "OutsideCall", { state = "Connected", node = "ccm1" })
expect(c:app "aa", "MediaStreamStarted") -- before that, digits would be lost
far:dial "1001"
expect(desk, "StationCallState", { state = "RingIn" })
desk:answer()
expect_audio(far, { tone = 440 }, within "3s", clause "CAL-01")

c:kill("ccm1", "callmanager")
expect(c:phone "1002", "StationRegisterAck", { node = "ccm2" })
expect_audio(desk, { tone = 700, gap = "400ms" }, within "1s", clause "CAL-02")
far:call "1002"
expect(far, "OutsideCall", { state = "Connected", node = "ccm2" })
