-- APF-03: two applications terminated media at one route point through one CTIManager. When the one that had the call died, the
-- caller stayed connected to nobody, for the other was taken for it.
local c    = cluster "devices"
local a    = c:phone "SEP000000000001"
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })
local acd  = c:app("acd", { user = "acd", ctimanagers = { "ccm3" } })
for _, app in ipairs { ivr, acd } do
	app:open "CTIRP_5000"
	expect(app, "LineInService", { device = "CTIRP_5000", dn = "5000" })
end
ivr:media "hand"
acd:media "hand"
local m = mark()
a:call "5000"
expect(ivr, "NewCall", from(m))
ivr:answer "CTIRP_5000"
expect(ivr, "DeviceCallOpenLogicalChannel", from(m))
ivr:setrtp "CTIRP_5000"
expect(a, "MediaStreamStarted", from(m))
advance "2s"
m = mark()
c:kill "app:ivr"
expect(a, "StationCallState", { state = "OnHook" }, within "10s", from(m), clause "APF-03")
