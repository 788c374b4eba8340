-- The far end of a trunk refuses a call, reaches an extension through the auto attendant, and finds
-- the second node when the first has died.
local c = cluster "sip-lab"
expect(c:app "aa", "LineInService", within "5s", times(5))
local far = c:outside("lab-trunk", { respond = "486", transport = "tcp" })
local desk = c:phone "1001"

desk:call "95551"
expect(far, "OutsideCall", { state = "Ended", called = "5551", status = 486 }, within "5s")
expect(desk, "StationStartTone", { tone = "LineBusyTone" }, within "2s")
desk:hangup()

far:call "5000"
expect(far, "OutsideCall", { state = "Connected", node = "ccm1" }, within "5s")
expect(c:app "aa", "MediaStreamStarted", within "2s") -- before that, digits would be lost
far:dial "1001"
expect(desk, "StationCallState", { state = "RingIn" }, within "5s")
desk:answer()
expect_audio(far, { tone = 440 }, within "3s", clause "CAL-01")

c:kill("ccm1", "callmanager")
expect(c:phone "1002", "StationRegisterAck", { node = "ccm2" }, within "5s")
expect_audio(desk, { tone = 700, gap = "400ms" }, within "1s", clause "CAL-02")
far:call "1002"
expect(far, "OutsideCall", { state = "Connected", node = "ccm2" }, within "5s")
