-- An outside phone without an early offer holds a call, sends digits, and transfers in both ways.
local c = cluster "sip-lab"
local desk, other = c:phone "1001", c:phone "1002"
local a = c:outside("2001", { offer = "delayed", codec = "pcma" })
local b = c:outside("2002", { tone = 900, respond = "answer" })

a:call "1001"
expect(a, "OutsideCall", { state = "RingOut" }, within "5s")
expect(desk, "StationCallState", { state = "RingIn" }, within "2s")
desk:answer()
expect_audio(a, { tone = 440 }, within "3s", clause "CAL-01")
a:dial "5#"
expect_audio(desk, { tone = 700, digits = "5#" }, within "3s")

desk:hold()
expect(a, "OutsideCall", { state = "RemoteHold" }, within "2s")
expect(desk, "StationCallState", { state = "Hold" }, within "2s")
desk:resume()
expect(a, "OutsideCall", { state = "Connected" }, within "2s")

a:transfer "2002"
expect(a, "OutsideCall", { state = "Connected", party = "2002" }, within "5s")
a:transfer()
expect(a, "OutsideCall", { state = "Ended" }, within "5s", times(2))
expect_audio(desk, { tone = 900 }, within "3s", clause "CAL-01")

b:blind_transfer "1002"
expect(b, "OutsideCall", { state = "Ended" }, within "5s")
expect(other, "StationCallState", { state = "Connected" }, within "5s", clause "CAL-01")
