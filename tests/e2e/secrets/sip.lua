-- The argument of send_sip is free text.
local c = cluster "lab.lua"
local anna = c:outside("2001", { nodes = "ccm1" })

expect(anna, "OutsideRegistered", within "5s")
anna:send_sip "REGISTER 2002 user=bert password=Zq7MarkedScript"
advance "2s"
anna:send_sip "REGISTER 2001 user=anna Contact:<sip:2001:Zq7MarkedUri@127.0.0.9> Call-Info:<http://me:Zq7MarkedUrl@127.0.0.9/>"
advance "2s"
c:rest()
