-- CAL-01: the user of a conference that came about slowly had gone to another call meanwhile, and was brought back into the
-- conference beside it. It stays on hold until he wants it.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" }, groups = { one = { "ccm1" }, two = { "ccm2" } }, pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "one", busy_trigger = 4 },
		{ "SEP000000000003", count = 2, dn = "1003", pool = "two" },
	},
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"
local carl, dora = c:phone "SEP000000000003", c:phone "SEP000000000004"
local m = mark()
carl:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, from(m))
anna:answer()
expect(anna, "MediaStreamStarted", from(m))
m = mark()
anna:conference "1004"
expect(dora, "StationCallState", { state = "RingIn" }, from(m))
dora:answer()
expect(dora, "MediaStreamStarted", from(m))
c:slow("ccm1:callmanager", "ccm2:callmanager", "800ms")
anna:conference()
m = mark()
bert:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, within "1s", from(m))
advance "800ms"
m = mark()
anna:answer()
expect(bert, "MediaStreamStarted", within "1s", from(m))
never(bert, "MediaStreamStopped", within "4s", from(m), clause "CAL-01")
m = mark()
bert:hangup()
expect(anna, "MediaStreamStopped", within "1s", from(m))
m = mark()
anna:resume()
expect(anna, "MediaStreamStarted", from(m))
