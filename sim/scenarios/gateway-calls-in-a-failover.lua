-- Two customers call in, and the CallManager crashes. The call through the MGCP gateway is preserved,
-- and the one through the H.323 gateway drops. Both gateways then take calls through the backup.
local c = cluster "gateways"
local mgcp, h323 = c:gateway "hq-gw", c:gateway "branch-gw"
local kept, lost = c:talk(mgcp, "5551001"), c:talk(h323, "5552001")

c:kill "ccm1"
lost:expect_dropped(clause "GWY-06")
mgcp:wait_for_node("ccm2", clause "GWY-01")
kept:expect_preserved(within "1s", clause "GWY-02")
c:talk("1002", "95550123", clause "RTE-09")
c:talk(h323, "5552002", clause "GWY-05")
