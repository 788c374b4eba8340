-- Ports are changed after the CTIManager has read them and before the CallManager registers them.
strict(false) -- the change interrupts the open
local c = cluster "three-nodes"
c:join_group("ivr", "Standard CTI Allow Control of All Devices")
c:dissociate("ivr", "CTIP_6001")
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
c:slow("ccm3", "ccm1", "200ms")
local m = mark()
for n = 6001, 6003 do ivr:open("CTIP_" .. n) end
advance "50ms"
c:administer "remove line CTIP_6001 1"
c:administer "remove port CTIP_6001"
c:administer "add line CTIP_6002 2 6012"
c:administer "change number 6003 --cfnaintdestination 1002"
expect(ivr, "DeviceClosed", { device = "CTIP_6001" }, within "5s", from(m))
advance "5s"
ivr:lineopen("CTIP_6002", "6012")
expect(ivr, "LineInService", { dn = "6012" }, within "5s", from(m))
c:phone "SEP000000000001":call "6003"
expect(c:phone "SEP000000000002", "StationCallState", { state = "RingIn" }, within "30s", from(m))
