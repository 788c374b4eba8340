-- The argument of send_sip is free text.
local c = cluster "lab.lua"
local anna = c:outside("2001", { nodes = "ccm1" })

expect(anna, "OutsideRegistered", within "5s")
anna:send_sip "REGISTER 2002 user=bert password=Zq7MarkedScript"
advance "2s"
c:rest()
