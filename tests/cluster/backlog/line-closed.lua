-- Killing the unused CTIManager shows that ccm2 is told to close the line which it has opened with the device.
local m = hold_third()
ivr:lineclose("CTIP_6003", "6003")
advance "50ms"
c:at(second, "CtiLineCloseLineReq", "kill ccm3:ctimanager")
c:thaw(second)
arrives(m, "CTIP_6005", "ccm2")
expect(c, "SDLLinkOOS", { RemoteNodeID = "3", RemoteApplicationId = "200" }, within "1s", from(m))
assert(seen(ivr, "DeviceInService", { device = "CTIP_6003" }, from(m)) == 1)
assert(seen(ivr, "LineInService", { dn = "6003" }, from(m)) == 0)
c:rest { prove = true }
