-- RTP-10: a call to a number of a route point that has many, 50XX, went on with that pattern as the number that had been called.
local c = cluster "dial-plan"
local free, desk, other = c:phone "SEP000000000005", c:phone "SEP000000000013", c:phone "SEP000000000014"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
c:set_line("CTIRP_50", { cfb = "3005", cfna = "3005", busy_trigger = 1 })
ivr:open "CTIRP_50"
expect(ivr, "LineInService", { device = "CTIRP_50" })

local shown = { original_called_party = "5012", last_redirecting_party = "5012" }
local m = mark()
desk:call "5012"
expect(ivr, "NewCall", from(m))
ivr:redirect("CTIRP_50", "3005")
expect(free, "StationCallInfo", shown, from(m), clause "RTP-10")
desk:hangup()
expect(free, "StationCallState", { state = "OnHook" }, from(m))

m = mark()
desk:call "5012" -- nobody accepts
expect(free, "StationCallInfo", shown, within "8s", from(m), clause "RTP-10")
desk:hangup()
expect(free, "StationCallState", { state = "OnHook" }, from(m))

m = mark()
desk:call "5011"
expect(ivr, "NewCall", from(m))
ivr:accept "CTIRP_50"
expect(ivr, "CallStateChanged", { state = "ACCEPTED" }, from(m))
m = mark()
other:call "5012" -- busy
expect(free, "StationCallInfo", shown, from(m), clause "RTP-10")
