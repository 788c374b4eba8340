-- A server crashes during calls.
local c = cluster "call-center"
local inside, outside = c:talk("1002", "1003"), c:talk("office-gw", "5551004")
c:talk("2001", "2002")
advance "3s"
c:kill "ccm2"
c:phone("1005"):wait_for_node("ccm3", within "10s")
inside:expect_preserved(within "5s")
outside:expect_preserved(within "5s")
advance "5s"
say "The calls survived, because audio does not pass through a server."
