-- A node loses power and boots, while an application has a port open there.
local c = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2" } })

ivr:open "CTIP_6001"
expect(ivr, "LineInService")
local m = mark()
c:power_off "ccm1"
expect(ivr, "DeviceInService", { node = "ccm2" })
c:phone("1001"):wait_for_node "ccm2"
c:start "ccm1"
took("power failure and boot", m, expect(ivr, "DeviceInService", { node = "ccm1" }, from(m)))
