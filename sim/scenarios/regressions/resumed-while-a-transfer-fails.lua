-- CAL-01: who resumed a call while the other side was sending it to a number that there is not was not heard any more.
local c    = cluster "two-groups"
local anna = c:phone "SEP000000000001" -- at ccm1
local cleo = c:phone "SEP000000000011" -- at ccm2
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { device = "SEP000000000001" })

local m = mark()
cleo:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, from(m))
anna:answer()
expect(cleo, "MediaStreamStarted", from(m))
expect(ivr, "CallStateChanged", { device = "SEP000000000001", state = "CONNECTED" }, from(m))
m = mark()
cleo:hold()
expect(anna, "StationStopMediaTransmission", from(m))
c:slow("ccm1:callmanager", "ccm2:callmanager", "100ms")
m = mark()
cleo:resume()
ivr:transfer("SEP000000000001", "9999")
expect(ivr, "Response", { result = "TRANSFERFAILED_DESTINATION_UNALLOCATED" }, from(m))
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
expect(cleo, "MediaStreamStarted", from(m), clause "CAL-01")
