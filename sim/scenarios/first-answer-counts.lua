-- Two applications have a route point open for dynamic media. A call is answered: both are asked where it is to be
-- heard, both say so, and the first one is believed.
local c    = cluster "two-groups"
local anna = c:phone "SEP000000000001"
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })
local acd  = c:app("acd", { user = "acd", ctimanagers = { "ccm1" } })

ivr:open "CTIRP_5000"
acd:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" }, clause "MED-05")
expect(acd, "LineInService", { device = "CTIRP_5000" }, clause "MED-05")
c:slow("ccm1:ctimanager", "ccm1:callmanager", "500ms") -- so that the order is known
local m = mark()
anna:call "5000"
expect(ivr, "NewCall", from(m))
expect(acd, "NewCall", from(m))
ivr:answer "CTIRP_5000"
expect(ivr, "DeviceCallOpenLogicalChannel", from(m), clause "MED-08")
expect(acd, "DeviceCallOpenLogicalChannel", from(m), clause "MED-08")
expect(anna, "MediaStreamStarted", from(m), clause "MED-03")
local late = { result = "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE" }
eventually(function() return seen(ivr, "Response", late, from(m)) + seen(acd, "Response", late, from(m)) == 1 end,
	clause "MED-08")
