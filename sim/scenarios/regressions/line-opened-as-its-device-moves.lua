-- CMF-07: an application opened a line at the moment when the line's device went home. That failed with DEVICE_OUT_OF_SERVICE; the device
-- was in service again at once, and its line never was.
local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })

c:kill("ccm1", "callmanager")
for device, dn in pairs { CTIP_6001 = "6001", CTIRP_5000 = "5000", SEP000000000001 = "1001" } do
	ivr:open(device)
	expect(ivr, "LineInService", { device = device, node = "ccm2" })
	ivr:lineclose(device, dn)
end
settle "5s"

-- The CTIManager hears late that they have left.
c:slow("ccm2:callmanager", "ccm3:ctimanager", "1s")
local m = mark()
c:start("ccm1", "callmanager", { no_wait = true })
expect(c, "SDLLinkISV", { NodeID = "ccm3", LocalApplicationId = "200", RemoteNodeID = "1" }, from(m))
ivr:lineopen("CTIP_6001", "6001")
ivr:lineopen("CTIRP_5000", "5000")
expect(c, "DeviceUnregistered", { DeviceName = "SEP000000000001" }, from(m))
ivr:lineopen("SEP000000000001", "1001")
for _, device in ipairs { "CTIP_6001", "CTIRP_5000", "SEP000000000001" } do
	expect(ivr, "LineInService", { device = device, node = "ccm1" }, from(m), clause "CMF-07")
end
