-- One server loses its links to the others, and all of them keep running.
local c = cluster "call-center"
c:talk("1002", "1003")
advance "3s"
c:cut("ccm1", "ccm2")
c:cut("ccm1", "ccm3")
advance "10s"
assert(c:phones({ site = "Boston" }):node() == "ccm1")
c:talk("2001", "2002")
advance "2s"
c:phone("2003"):call "1005"
c:phone("2003"):wait_for_state "REORDER"
advance "1s"
say "Boston's phones stay on ccm1. They reach each other, but not the office."
