-- CTF-01, USR-07: the group of a port was changed, then the CTIManager that had the port open died. ccm1 kept the port for those who would
-- come back, and did not let it go when it was asked for at its new group: it was out of service until the Owner Alive Timer ended.
local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3", "ccm2" } })

ivr:open "CTIP_6001"
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm1" })
c:set_group("devices", "ccm2")
local m = mark()
c:kill("ccm3", "ctimanager")
expect(ivr, sequence { { "DeviceOutOfService", device = "CTIP_6001", cause = "CTIMANAGER_FAILURE" },
                       { "DeviceInService", device = "CTIP_6001", node = "ccm2" } }, within "60s", from(m), clause "CTF-01 USR-07")
