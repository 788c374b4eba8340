-- The WAN link of a branch fails.
local c = cluster "call-center"
c:talk("1002", "1003")
local inside = c:talk("3001", "3002")
advance "3s"
c:fail_wan "Denver"
c:phones({ "3003", "3004", "3005", "3006", "3007", "3008" }):wait_for_node("Denver:srst", within "3m")
inside:expect_preserved(within "5s")
c:talk("3003", "3004")
c:phone("3005"):call "911"
c:phone("3005"):wait_for_state "CONNECTED"
advance "2s"
say "With SRST, Denver can still call inside the branch, and 911."
