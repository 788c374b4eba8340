-- A cut between a node and one outside phone stops that phone's signaling, but not its audio.
local c = cluster "sip-lab"
local a = c:outside("2001", { tone = 600, nodes = "ccm1" })
local b = c:outside("2002", { tone = 900, nodes = "ccm1", transport = "tcp", respond = "answer" })

a:call "2002"
expect_audio(b, { tone = 600 }, within "5s")

-- The BYE for 2002 waits in its connection.
c:cut("ccm1", "2002")
a:hangup()
expect(a, "OutsideCall", { state = "Ended" })
never(b, "OutsideCall", { state = "Ended" }, within "300ms")
c:heal("ccm1", "2002")
expect(b, "OutsideCall", { state = "Ended" })

a:call "2002"
expect(a, "OutsideCall", { state = "Connected" })
expect_audio(b, { tone = 600 }, within "2s")

-- Everything that ccm1 should receive is lost, until a retransmission gets through.
c:cut("outside", "ccm1", { one_way = true })
advance "200ms"
expect_audio(a, { tone = 900 }, within "2s")
a:hangup()
never(b, "OutsideCall", { state = "Ended" }, within "300ms")
c:heal("outside", "ccm1")
expect(b, "OutsideCall", { state = "Ended" })
