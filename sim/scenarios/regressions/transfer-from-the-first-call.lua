-- CAL-01: who had gone back to the first party during a consultation could not complete the transfer from there.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" }, groups = { one = { "ccm1" }, two = { "ccm2" } }, pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "one" },
		{ "SEP000000000003", count = 2, dn = "1003", pool = "two" },
	},
}
]])
local anna, carl, dora = c:phone "SEP000000000001", c:phone "SEP000000000003", c:phone "SEP000000000004"
local m = mark()
carl:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, from(m))
anna:answer()
expect(anna, "MediaStreamStarted", from(m))
m = mark()
anna:transfer "1004"
expect(dora, "StationCallState", { state = "RingIn" }, from(m))
dora:answer()
expect(dora, "MediaStreamStarted", from(m))
m = mark()
anna:hold()
expect(anna, "StationCallState", { state = "Hold" }, from(m))
m = mark()
anna:resume()
expect(carl, "MediaStreamStarted", from(m))
m = mark()
anna:transfer()
expect(dora, "MediaStreamStarted", from(m))
expect(carl, "MediaStreamStarted", from(m))
