-- CAL-01, CAL-06: who was on hold, and then transferred to a phone that rang, was told that he is connected when he resumed the
-- call, before anybody had answered.
local c = cluster "two-groups"
local anna, bert, cleo = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000011"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { device = "SEP000000000001" })

local m = mark()
anna:call "1002"
expect(bert, "StationCallState", { state = "RingIn" }, from(m))
bert:answer()
expect(anna, "MediaStreamStarted", from(m))
anna:hold()
expect(anna, "StationCallState", { state = "Hold" }, from(m))
expect(ivr, "CallStateChanged", { state = "ONHOLD" }, from(m))
m = mark()
bert:transfer "2001"
expect(cleo, "StationCallState", { state = "RingIn" }, from(m))
expect(bert, "StationCallState", { state = "RingOut" }, from(m))
bert:transfer()
expect(bert, "StationCallState", { state = "OnHook" }, from(m))

m = mark()
expect_refused(function() anna:resume() end, "ILLEGAL_CALLSTATE")
never(anna, "StationCallState", { state = "Connected" }, within "1s", from(m), clause "CAL-01")
never(ivr, "CallStateChanged", { state = "CONNECTED" }, within "1s", from(m), clause "CAL-06")
m = mark()
cleo:answer()
expect(anna, "StationCallState", { state = "Hold" }, from(m)) -- as before, and now with somebody there
anna:resume()
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
