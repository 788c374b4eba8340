-- RTP-05: a call that was redirected to a number that there is not stayed where it was, and was from then on told of as one that
-- had been redirected.
local c    = cluster "two-groups"
local anna = c:phone "SEP000000000001"
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "SEP000000000001"
ivr:open "CTIP_7001"
expect(ivr, "LineInService", { device = "CTIP_7001" })

local m = mark()
anna:call "7001"
expect(ivr, "NewCall", { device = "CTIP_7001" }, from(m))
ivr:redirect("CTIP_7001", "9999")
expect(ivr, "Response", { result = "REDIRECT_CALL_UNKNOWN_DESTINATION" }, from(m))
m = mark()
ivr:answer "CTIP_7001"
expect(ivr, "CallStateChanged", { device = "SEP000000000001", state = "CONNECTED", reason = "NORMAL", last_redirecting = "" },
       from(m), clause "RTP-05")
