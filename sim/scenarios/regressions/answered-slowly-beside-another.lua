-- CAL-01: who answered a call to a shared line, and went back to another call before its caller's node had said yes, had two calls
-- connected at once.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" }, groups = { one = { "ccm1" }, two = { "ccm2" } }, pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "one", busy_trigger = 4 },
		{ "SEP000000000002", dn = "1002", pool = "one" },
		{ "SEP000000000003", dn = "1001", pool = "two", busy_trigger = 4 },
		{ "SEP000000000004", dn = "1004", pool = "two" },
	},
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"
local carl, dora = c:phone "SEP000000000003", c:phone "SEP000000000004"
local m = mark()
bert:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, from(m))
anna:answer()
expect(anna, "MediaStreamStarted", from(m))
m = mark()
dora:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, from(m))
anna:hold()
expect(anna, "StationCallState", { state = "Hold" }, from(m))
advance "100ms"
c:slow("ccm1:callmanager", "ccm2:callmanager", "800ms")
m = mark()
anna:answer()
advance "100ms"
anna:resume()
expect(bert, "MediaStreamStarted", from(m))
expect(dora, "MediaStreamStarted", within "6s", from(m))
expect(anna, "StationCallState", { state = "Hold" }, from(m), clause "CAL-01")
