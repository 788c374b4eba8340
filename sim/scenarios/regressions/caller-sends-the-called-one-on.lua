-- CAL-01: a caller who transferred whom he had called stayed on that one's screen as the other party, and was the one whom he
-- then handed on himself.
local c = cluster "two-groups"
local anna, bert, carl, cleo = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003", c:phone "SEP000000000011"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { device = "SEP000000000001" })

local m = mark()
anna:call "1002"
expect(bert, "StationCallState", { state = "RingIn" }, from(m))
bert:answer()
expect(anna, "MediaStreamStarted", from(m))
expect(ivr, "CallStateChanged", { device = "SEP000000000001", state = "CONNECTED" }, from(m))

m = mark()
ivr:transfer("SEP000000000001", "2001")
expect(cleo, "StationCallState", { state = "RingIn" }, from(m))
cleo:answer()
expect(bert, "StationCallInfo", { calling_party = "2001" }, from(m), clause "CAL-01")
expect(cleo, "MediaStreamStarted", from(m))

m = mark()
bert:transfer "1003"
expect(carl, "StationCallState", { state = "RingIn" }, from(m))
carl:answer()
expect(bert, "MediaStreamStarted", from(m))
m = mark()
bert:transfer()
expect(carl, "StationCallInfo", { calling_party = "2001" }, from(m), clause "CAL-01")
