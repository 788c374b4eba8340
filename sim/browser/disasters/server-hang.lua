-- A server hangs, and its connections stay open.
local c = cluster "call-center"
c:talk("1002", "1003")
c:talk("2001", "2002")
advance "3s"
c:freeze "ccm2"
local idle = c:phones { "1001", "1004", "1008", "1012", "1016" }
never(idle, "StationRegisterAck", within "60s")
idle:wait_for_node("ccm3", within "35s")
advance "5s"
say "The phones noticed only after a minute or more without an answer."
