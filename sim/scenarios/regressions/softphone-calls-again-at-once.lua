-- APP-01: who hung up and called somebody else at once was told that the line knows no such call, and called nobody: the softphone did not
-- know yet that the first call was over, wanted it on hold before the next one, and gave up when that was refused.
local c   = cluster "softphones"
local ada = c:app "ada"

expect(ada, "LineInService")
ada:call "1003"
expect(c:phone "SEP000000000003", "StationCallState", { state = "RingIn" })
c:phone("SEP000000000003"):answer()
expect(ada, "Shown", { text = "connected with 1003" })
local m = mark()
ada:hangup()
ada:call "1004"
expect(ada, "Shown", { text = "it rings at 1004" }, from(m), clause "APP-01")
