-- CAL-01: who was parked by a line that was taken from its phone afterwards was to call it again and again, for ever. There is nobody to
-- go back to: his call ends.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000002", dn = "1002" } },
	park_numbers = { { "8810", node = "ccm1" } },
	parameters = { ["Call Park Reversion Timer"] = 10 },
}
]])
local caller, parker = c:phone "SEP000000000001", c:phone "SEP000000000002"

local m = mark()
caller:call "1002"
expect(parker, "StationCallState", { state = "RingIn" }, from(m))
parker:answer()
expect(caller, "MediaStreamStarted", from(m))
m = mark()
parker:park()
expect(parker, "StationCallState", { state = "OnHook" }, from(m))
c:administer "remove line SEP000000000002 1"
expect(caller, "StationCallState", { state = "OnHook" }, within "15s", from(m), clause "CAL-01")
