-- MED-08: an application opened a route point while another one had been asked where a call's media are to end, and had not answered. Through the
-- same CTIManager it was not asked, too, and when the first one died the caller heard nobody, and lost his call.
local c   = cluster "devices"
local a   = c:phone "SEP000000000001"
local ivr = c:app("ivr", { ctimanagers = { "ccm1" } })
local acd = c:app("acd", { ctimanagers = { "ccm1" } })

ivr:open "CTIRP_5000"
ivr:media "hand"
expect(ivr, "LineInService", { device = "CTIRP_5000", dn = "5001" })
local m = mark()
a:call "5000"
expect(ivr, "NewCall", from(m))
ivr:answer "CTIRP_5000"
expect(ivr, "DeviceCallOpenLogicalChannel", from(m), clause "MED-03")
m = mark()
acd:open "CTIRP_5000"
expect(acd, "DeviceCallOpenLogicalChannel", { device = "CTIRP_5000", dn = "5000" }, from(m), clause "MED-08")
expect(a, "MediaStreamStarted", from(m), clause "MED-08")
c:kill "app:ivr"
never(a, "StationCallState", { state = "OnHook" }, within "2s", from(m), clause "MED-08")
