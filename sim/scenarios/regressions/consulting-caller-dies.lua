-- APP-08: whose call ends because the CallManager of the other side dies has nobody to go on talking to. A softphone that controls a desk
-- phone took it for the phone's own CallManager, and kept the call on its screen.
local c   = cluster "softphones"
local ben = c:app "ben"
local eve = c:phone "SEP000000000011"

expect(ben, "LineInService", { node = "ccm1" })
local m = mark()
eve:call "1002"
expect(ben, "Shown", { text = "2001 calls 1002" }, from(m))
ben:answer()
expect(ben, "Shown", { text = "connected with 2001" }, from(m))
eve:transfer "1003" -- with that, neither of her calls is kept (CAL-03)
expect(c:phone "SEP000000000003", "StationCallState", { state = "RingIn" }, from(m))
m = mark()
c:kill("ccm3", "callmanager")
expect(ben, "Shown", { text = "the call with 2001 is over" }, within "10s", from(m), clause "APP-08")
expect(c:phone "SEP000000000002", "StationCallState", { state = "OnHook" }, within "5s", from(m), clause "CAL-03")
