-- CAL-01: a held call whose other side had been transferred to a phone that still rang ended when the user answered another call.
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
anna:hold()
expect(anna, "StationCallState", { state = "Hold" }, from(m))
carl:transfer "1004"
expect(dora, "StationCallState", { state = "RingIn" }, from(m))
m = mark()
carl:transfer()
expect(carl, "StationCallState", { state = "OnHook" }, from(m))
bert:call "1001"
expect(anna, "StationCallState", { state = "RingIn" }, from(m))
m = mark()
anna:answer()
expect(bert, "MediaStreamStarted", from(m))
advance "1s"
dora:answer()
expect(anna, "StationCallState", { state = "Hold" }, from(m), clause "CAL-01")
