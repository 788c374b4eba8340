-- RTP-09: what an application asked of a call whose caller had died with his CallManager was refused because of the line, which
-- was in service.
local c    = cluster "two-groups"
local cleo = c:phone "SEP000000000011" -- at ccm2
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001" })

local m = mark()
cleo:call "6001"
expect(ivr, "NewCall", from(m))
c:slow("app:ivr", "ccm1:ctimanager", "200ms")
m = mark()
c:kill "ccm2:callmanager"
advance "50ms"
ivr:answer "CTIP_6001"
expect(ivr, "Response", { result = "CALLHANDLE_UNKNOWN_TO_LINECONTROL" }, from(m), clause "RTP-09")
never(ivr, "LineOutOfService", within "1s", from(m))
