-- APF-03: an application sent a call to a number that there is not, and died before it heard of that. Its port kept the call,
-- without a voice, and could not be opened again for as long as the caller stayed.
local c    = cluster "two-groups"
local cleo = c:phone "SEP000000000011" -- at ccm2
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001" })

local m = mark()
cleo:call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, from(m))
ivr:answer "CTIP_6001"
expect(cleo, "MediaStreamStarted", from(m))
c:slow("ccm1:callmanager", "ccm2:callmanager", "300ms")
m = mark()
ivr:redirect("CTIP_6001", "9999")
advance "50ms"
c:kill "app:ivr"
expect(cleo, "StationCallState", { state = "OnHook" }, within "10s", from(m), clause "APF-03")
c:start "app:ivr"
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001" }, from(m), clause "APF-03")
