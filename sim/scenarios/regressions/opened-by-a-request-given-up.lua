-- CTF-03, CTF-10: the CTIManager to which an application had failed over answered its devices too late. The application asked
-- again, heard that it had them open already, by the request that it had given up, and took that for the end: its devices were
-- closed for good.
local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001" }, within "5s")

local m = mark()
c:at("ccm2:ctimanager", "DeviceOpen", "freeze ccm2:ctimanager", { moment = "before_handled" })
c:kill "ccm1:ctimanager"
expect(ivr, "ProviderInService", { node = "ccm2" }, within "10s", from(m), clause "CTF-01")
advance(scaled "45s") -- longer than a request waits, and not so long that the CTIManager counts as lost
c:thaw "ccm2:ctimanager"
expect(ivr, "LineInService", { device = "CTIP_6001" }, within "60s", from(m), clause "CTF-03")
never(ivr, "DeviceClosed", within "1s", from(m), clause "CTF-10")
