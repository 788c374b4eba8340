-- Two outside phones keep their audio when their CallManager dies, and call again through the standby.
local c = cluster "sip-lab"
local a = c:outside("2001", { tone = 600 })
local b = c:outside("2002", { tone = 900, transport = "tcp", respond = "answer" })

a:call "2002"
expect(a, "OutsideCall", { state = "Connected", node = "ccm1" }, clause "CAL-01")
expect_audio(a, { tone = 900 }, within "2s")

c:kill("ccm1", "callmanager")
expect(b, "OutsideUnregistered", { node = "ccm1" })
advance "1s"
expect_audio(a, { tone = 900, gap = "400ms" }, within "1s", clause "CAL-02")
expect_audio(b, { tone = 600, gap = "400ms" }, within "1s", clause "CAL-02")

-- No BYE can get through, so each has to hang up.
a:hangup()
b:hangup()
b:call "2001"
expect(a, "OutsideCall", { state = "RingIn", party = "2002", node = "ccm2" })
a:reject "603"
expect(b, "OutsideCall", { state = "Ended" })
