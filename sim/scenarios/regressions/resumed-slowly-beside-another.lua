-- CAL-01: who resumed a call that another device of the line held, and answered another one before it was there, had two calls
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
dora:call "1001"
expect(carl, "StationCallState", { state = "RingIn" }, from(m))
carl:answer()
expect(carl, "MediaStreamStarted", from(m))
m = mark()
carl:hold()
expect(anna, "StationCallState", from(m))
advance "500ms"
c:slow("ccm1:callmanager", "ccm2:callmanager", "800ms")
anna:resume()
m = mark()
bert:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, within "1s", from(m))
anna:answer()
expect(bert, "MediaStreamStarted", within "1s", from(m))
expect(anna, "StationCallState", { state = "Hold" }, within "4s", from(m), clause "CAL-01")
