-- An outside phone without an early offer holds a call, sends digits, and transfers in both ways.
local c = cluster "sip-lab"
local desk, other = c:phone "1001", c:phone "1002"
local a = c:outside("2001", { offer = "delayed", codec = "pcma" })
local b = c:outside("2002", { tone = 900, respond = "answer" })

a:call "1001"
expect(a, "OutsideCall", { state = "RingOut" })
expect(desk, "StationCallState", { state = "RingIn" })
desk:answer()
expect_audio(a, { tone = 440 }, within "3s", clause "CAL-01")
a:dial "5#"
expect_audio(desk, { tone = 700, digits = "5#" }, within "3s")

desk:hold()
expect(a, "OutsideCall", { state = "RemoteHold" })
expect(desk, "StationCallState", { state = "Hold" })
desk:resume()
expect(a, "OutsideCall", { state = "Connected" })

a:transfer "2002"
expect(a, "OutsideCall", { state = "Connected", party = "2002" })
a:transfer()
expect(a, "OutsideCall", { state = "Ended" }, times(2))
expect_audio(desk, { tone = 900 }, within "3s", clause "CAL-01")

b:blind_transfer "1002"
expect(b, "OutsideCall", { state = "Ended" })
expect(other, "StationCallState", { state = "Connected" }, clause "CAL-01")
