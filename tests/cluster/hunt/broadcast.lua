admin "change linegroup first --distributealgorithm broadcast --members 1011,1012,1013,2000,1019"
act(app, "call", "SEPA", "7000")
rings "SEP1 SEP2 SEP3 SEPX SEPY"
act(app, "answer", "SEP2")
rings ""
got("CallStateChanged", "SEPA", { state = "CONNECTED", called = "1012" })
assert(seen(app, "CallStateChanged", { remote = true }, from(step)) == 0, "the shared line is not in use")

-- A busy member is left out. When the timeout expires, all stop and the next group rings.
act(app, "call", "SEPB", "7000")
rings "SEP1 SEP3 SEPX SEPY"
advance "10s"
rings "SEP4"
hang_up "SEPB"
hang_up "SEPA"

-- Of two members that answer at once, one gets the call.
act(app, "call", "SEPA", "7000")
c:phone("SEP3"):answer()
act(c:phone "SEP1", "answer")
assert(seen(app, "CallStateChanged", { state = "CONNECTED" }, from(step)) == 2)
hang_up "SEPA"

-- Two members on one device are two calls.
admin "add line SEP3 2 1023"
advance "10s"
admin "change linegroup first --members 1013,1023"
local phone = c:phone "SEP3"
act(app, "call", "SEPA", "7000")
assert(seen(phone, "StationCallState", { state = "RingIn" }, from(step)) == 2)
act(phone, "answer")
got("CallStateChanged", "SEPA", { state = "CONNECTED" })
assert(seen(phone, "StationCallState", { state = "OnHook" }, from(step)) == 1)
