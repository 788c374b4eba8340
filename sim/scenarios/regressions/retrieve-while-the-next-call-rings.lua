-- PRT-03: a port that called somebody could take its held call back before that one answered; then its line had two active calls.
local c    = cluster "devices"
local a    = c:phone "SEP000000000001"
local b    = c:phone "SEP000000000011"
local ivr  = c:app("ivr", { ctimanagers = { "ccm3" } })
ivr:open("CTIP_6001", { media = "dynamic" })
expect(ivr, "LineInService", { device = "CTIP_6001" })
local m = mark()
a:call "6001"
expect(ivr, "NewCall", from(m))
ivr:answer "CTIP_6001"
expect(a, "MediaStreamStarted", from(m))
m = mark()
ivr:hold "CTIP_6001"
expect(ivr, "CallStateChanged", { state = "ONHOLD" }, from(m))
advance "1s"
m = mark()
ivr:call("CTIP_6001", "2001")
expect(b, "StationCallState", { state = "RingIn" }, from(m))
m = mark()
ivr:retrieve("CTIP_6001", { party = "1001" })
expect(ivr, "Response", { result = "RETRIEVEFAILED_ACTIVE_CALL_ON_LINE" }, from(m), clause "PRT-03")
b:answer()
expect(b, "MediaStreamStarted", from(m))
never(a, "MediaStreamStarted", within "2s", from(m), clause "PRT-03")
