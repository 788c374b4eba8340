-- CTF-09: two applications lost their CTIManager. The one without the call was back first, was taken for the owner of its voice, and
-- ended the call of the other one when it closed the device.
local c    = cluster "devices"
local a    = c:phone "SEP000000000001"
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2" } })
local acd  = c:app("acd", { user = "acd", ctimanagers = { "ccm1", "ccm3" } })
for _, app in ipairs { ivr, acd } do
	app:open "CTIRP_5000"
	expect(app, "LineInService", { device = "CTIRP_5000", dn = "5000" })
end
acd:media "hand"
local m = mark()
a:call "5000"
expect(ivr, "NewCall", from(m))
ivr:answer "CTIRP_5000"
expect(a, "MediaStreamStarted", from(m))
advance "2s"
m = mark()
c:slow("app:ivr", "ccm2", "200ms")
c:kill "ccm1:ctimanager"
expect(acd, "LineInService", { device = "CTIRP_5000", dn = "5000" }, from(m))
expect(ivr, "LineInService", { device = "CTIRP_5000", dn = "5000" }, within "20s", from(m))
advance "1s"
m = mark()
acd:close "CTIRP_5000"
never(a, "StationCallState", { state = "OnHook" }, within "3s", from(m), clause "CTF-09")
