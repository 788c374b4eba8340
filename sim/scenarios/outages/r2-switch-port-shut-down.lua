-- Report R2 of docs/internals/sources.md. A lab shuts down the switch port of the primary CallManager and
-- expects to wait for three keepalives, but the phone moves right after the first. That phone
-- retransmits only briefly, so the scenario overrides the retry time. A reply describes the other
-- case: after three unanswered keepalives, a phone avoids the node for ten minutes.
local c = cluster("three-nodes", {
	parameters = { ["Station TCP Retry Time"] = 2 } })
local phone = c:phone "1001"

local m = mark()
c:cut("phones", "ccm1")
expect(phone, "StationRegisterAck", { node = "ccm2" }, after(m), within(scaled "59s"), clause "PHN-04")

m = mark()
c:heal("phones", "ccm1")
expect(phone, "StationRegisterAck", { node = "ccm1" }, after(m), within(scaled "120s"), clause "PHN-06")

m = mark()
c:freeze("ccm1", "callmanager")
local left = expect(phone, "StationRegisterAck", { node = "ccm2" }, after(m), within(scaled "130s"))
c:thaw("ccm1", "callmanager")
never(phone, "StationRegisterAck", after(left), within(scaled "540s"), clause "PHN-03")
expect(phone, "StationRegisterAck", { node = "ccm1" }, after(left), within(scaled "720s"), clause "PHN-03")
