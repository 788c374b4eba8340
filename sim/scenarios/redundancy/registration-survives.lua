-- A registration made after the open survives a CallManager failure, a rehome and a CTIManager failure, and so does
-- its removal. It can be changed while the device is out of service.
local c = cluster "three-nodes"
local ivr = c:app("ivr", { ctimanagers = { "ccm3", "ccm2" }, extended = true })
local caller = c:phone "1001"

local function in_service(device, node, m, ...)
	expect(ivr, "LineInService", { device = device, node = node }, from(m), ...)
end

local m = mark()
ivr:filter "none" -- leaves the provider extended
ivr:open("CTIP_6001", { media = "watch" })
ivr:open "CTIP_6002"
expect(ivr, "LineOutOfService", { device = "CTIP_6001" }, from(m))
in_service("CTIP_6002", "ccm1", m)
ivr:register "CTIP_6001"
ivr:register("CTIP_6001", { media = "dynamic" })
ivr:unregister "CTIP_6002"
in_service("CTIP_6001", "ccm1", m, clause "MED-07")
expect(ivr, "DeviceOutOfService", { device = "CTIP_6002" }, from(m), clause "MED-07")
settle "5s"

local unregistered = mark()
c:kill("ccm3", "ctimanager")
in_service("CTIP_6001", "ccm1", unregistered, clause "CTF-03")
caller:call "6001"
expect(ivr, "NewCall", from(unregistered))
ivr:answer "CTIP_6001"
expect(ivr, "DeviceCallOpenLogicalChannel", from(unregistered), clause "CTF-03 MED-03")
caller:hangup()
expect(ivr, "CallClosed", from(unregistered))

m = mark()
c:kill("ccm1", "callmanager")
in_service("CTIP_6001", "ccm2", m, clause "CMF-01")
c:start("ccm1", "callmanager")
in_service("CTIP_6001", "ccm1", m, clause "CMF-07")
never(ivr, "DeviceInService", { device = "CTIP_6002" }, within "300ms", from(unregistered), clause "MED-07")

say "With the whole group down, changes succeed and take effect when a CallManager returns."
m = mark()
c:kill("ccm2", "callmanager")
c:kill("ccm1", "callmanager")
expect(ivr, "DeviceOutOfService", { device = "CTIP_6002", cause = "NOCALLMANAGER_AVAILABLE" }, from(m))
ivr:unregister "CTIP_6001"
ivr:register "CTIP_6002"
expect(ivr, sequence { { "Response", result = "SUCCESS" }, { "Response", result = "SUCCESS" } }, from(m))
c:start("ccm2", "callmanager")
in_service("CTIP_6002", "ccm2", m, clause "CMF-10")
never(ivr, "DeviceInService", { device = "CTIP_6001" }, within "300ms", from(m), clause "MED-07")
