-- A phone calls another one; both hear that they are connected; the caller hangs up.
local c = cluster "three-nodes"
local a = c:phone "SEP000000000001"
local b = c:phone "SEP000000000002"

expect(a, "StationRegisterAck", { node = "ccm1" })
expect(b, "StationRegisterAck", { node = "ccm1" })

a:call "1002"
expect(b, "StationCallState", { state = "RingIn" }, clause "CAL-01")
expect(a, "StationCallState", { state = "RingOut" }, clause "CAL-01")

b:answer()
expect(a, "StationCallState", { state = "Connected" }, clause "CAL-01")
expect(b, "StationCallState", { state = "Connected" }, clause "CAL-01")
expect(a, "MediaStreamStarted", clause "CAL-01")
expect(b, "MediaStreamStarted", clause "CAL-01")

a:hangup()
expect(b, "StationCallState", { state = "OnHook" }, clause "CAL-01")
