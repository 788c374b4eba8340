-- A port has one active call. The next caller of that line finds it busy, or goes where the busy forward says.
-- A call to another line is offered, and can be answered when the first is held.
local c    = cluster "devices"
local a    = c:phone "SEP000000000001"
local b    = c:phone "SEP000000000002"
local d    = c:phone "SEP000000000011"
local cfb  = c:phone "SEP000000000004"
local ivr  = c:app("ivr", { ctimanagers = { "ccm3" } })

ivr:open "CTIP_6100"
ivr:open "CTIP_6200"
expect(ivr, "LineInService", { device = "CTIP_6100", dn = "6100" }, clause "PRT-01")
expect(ivr, "LineInService", { device = "CTIP_6100", dn = "6101" }, clause "PRT-01")
expect(ivr, "LineInService", { device = "CTIP_6200" }, clause "PRT-01")
ivr:auto("answer", "CTIP_6200")

local m = mark()
a:call "6100"
expect(ivr, "NewCall", { dn = "6100" }, from(m))
ivr:answer "CTIP_6100"
expect(a, "StationCallState", { state = "Connected" }, from(m), clause "PRT-03")
expect(a, "MediaStreamStarted", from(m), clause "PRT-03")
m = mark()
d:call "6100"
expect(d, "StationCallState", { state = "Busy" }, from(m), clause "PRT-03")
d:hangup()
expect(d, "StationCallState", { state = "OnHook" }, from(m))

say "A call to the other line waits until the first call is held."
m = mark()
b:call "6101"
expect(ivr, "NewCall", { dn = "6101" }, from(m), clause "PRT-03")
ivr:answer("CTIP_6100", { party = "1002" })
expect(ivr, "Response", { result = "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE" }, from(m), clause "PRT-03")
ivr:hold("CTIP_6100", { party = "1001" })
expect(ivr, "CallStateChanged", { dn = "6100", state = "ONHOLD" }, from(m))
ivr:answer("CTIP_6100", { party = "1002" })
expect(b, "MediaStreamStarted", from(m), clause "PRT-03")
ivr:retrieve("CTIP_6100", { party = "1001" })
expect(ivr, "Response", { result = "RETRIEVEFAILED_ACTIVE_CALL_ON_LINE" }, from(m), clause "PRT-03")
ivr:call("CTIP_6100", "1004")
expect(ivr, "Response", { result = "CALL_ALREADY_EXISTS" }, from(m), clause "PRT-03")
m = mark()
a:hangup()
b:hangup()
expect(ivr, "CallClosed", { device = "CTIP_6100" }, times(2), from(m))
expect(b, "StationCallState", { state = "OnHook" }, from(m))

say "Call forwarding works on a port as it does on a phone."
m = mark()
b:call "6200"
expect(b, "StationCallState", { state = "Connected" }, from(m), clause "PRT-02")
c:phone("SEP000000000003"):call "6200"
expect(cfb, "StationCallState", { state = "RingIn" }, from(m), clause "PRT-02")
