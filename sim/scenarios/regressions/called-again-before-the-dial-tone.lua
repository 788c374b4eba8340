-- CAL-01: a user hung up before there was dial tone and called somebody else; the second number went to the first call, which was over.
local c    = cluster "three-nodes"
local anna = c:phone "SEP000000000001"
local carl = c:phone "SEP000000000003"

c:slow("phones", "ccm1:callmanager", "300ms")
local m = mark()
anna:call "1002"
anna:hangup()
anna:call "1003"
expect(carl, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
c:slow("phones", "ccm1:callmanager", "0ms")
anna:hangup()
expect(carl, "StationCallState", { state = "OnHook" }, from(m))
