-- CAL-01: who got the place of another one in a conference by a blind transfer saw the bridge's name as the caller.
local c = cluster "two-groups"
local anna, bert, carl = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001" })

local m = mark()
anna:call "6001"
expect(ivr, "NewCall", from(m))
ivr:answer "CTIP_6001"
expect(anna, "MediaStreamStarted", from(m))
m = mark()
ivr:conference("CTIP_6001", "1003")
expect(carl, "StationCallState", { state = "RingIn" }, from(m))
carl:answer()
expect(carl, "MediaStreamStarted", from(m))
m = mark()
ivr:complete "CTIP_6001"
expect(carl, "StationCallInfo", { calling_party = "Conference" }, from(m))
settle "5s"
m = mark()
ivr:transfer("CTIP_6001", "1002")
expect(bert, "StationCallInfo", { calling_party = "Conference" }, from(m), clause "CAL-01")
