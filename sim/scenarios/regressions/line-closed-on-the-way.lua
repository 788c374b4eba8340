-- CMF-06: an application closed a line while its port was being opened at the next CallManager, which had not answered for that line yet: the
-- port waited for the answer for ever, and stayed out of service for all.
local c     = cluster "three-nodes"
local ivr   = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })

ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm1" })
c:slow("ccm3:ctimanager", "ccm2:callmanager", "400ms")
advance "2s"
local m = mark()
c:kill "ccm1:callmanager"
expect(ivr, "DeviceOutOfService", { device = "CTIP_6001" }, from(m))
advance "1200ms" -- the port is there, the line is not
ivr:lineclose("CTIP_6001", "6001")
expect(ivr, "Response", { result = "SUCCESS" }, from(m))
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, from(m), clause "CMF-06")
ivr:lineopen("CTIP_6001", "6001")
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm2" }, from(m), clause "CMF-06")
