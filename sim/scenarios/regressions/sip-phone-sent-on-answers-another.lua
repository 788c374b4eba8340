-- CAL-01: the user of a SIP phone had been sent on to somebody whose phone rang, and answered another call. The phone did not know that the
-- first one was held, and hanging up ended that one instead of the one in which the user was.
local c    = cluster "sip-phones"
local anna = c:phone "SEP000000000001" -- 1001, SIP
local bert = c:phone "SEP000000000005" -- 1005
local cleo = c:phone "SEP000000000006" -- 1006
local dora = c:phone "SEP000000000002" -- 1002, SIP

local m = mark()
bert:call "1001"
expect(anna, "SipInvite", from(m))
anna:answer()
expect(anna, "MediaStreamStarted", from(m))
expect(bert, "MediaStreamStarted", from(m))
m = mark()
bert:transfer "1006"
expect(cleo, "StationCallState", { state = "RingIn" }, from(m))
expect(bert, "StationCallState", { state = "RingOut" }, from(m))
m = mark()
bert:transfer()
expect(bert, "StationCallState", { state = "OnHook" }, from(m))

m = mark()
dora:call "1001"
expect(anna, "SipInvite", { from = "1002" }, from(m))
anna:answer()
expect(anna, "MediaStreamStarted", from(m))
expect(dora, "MediaStreamStarted", from(m))
m = mark()
anna:hangup()
expect(dora, "SipBye", from(m), clause "CAL-01")
never(cleo, "StationCallState", within "1s", from(m), clause "CAL-01")
m = mark()
cleo:answer()
expect(cleo, "StationCallState", { state = "Connected" }, from(m))
settle "2s"
anna:resume()
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
