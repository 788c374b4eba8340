-- CAL-01: the user of a SIP phone, who talked, wanted his held call back, which had been sent on to somebody whose phone still rang. That was
-- refused, but the phone had taken its voice from the call in which he was: he stayed connected there, and heard and said nothing. Now that call is
-- held, and he can take it back.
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
anna:resume()
expect(anna, "SipFailure", { status = 488 }, from(m), clause "CAL-01")
expect(anna, "SipRefer", { kind = "SIP_REFER_HOLD" }, from(m), clause "CAL-01")
c:rest()
