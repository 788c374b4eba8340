-- CAL-01: a call lasted for ever whose caller had left it by a transfer: Maximum Call Duration Timer ran at his side only.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" }, groups = { one = { "ccm1" }, two = { "ccm2" } }, pools = { one = "one", two = "two" },
	phones = { { "SEP000000000001", dn = "1001", pool = "one" }, { "SEP000000000002", count = 2, dn = "1002", pool = "two" } },
	parameters = { ["Maximum Call Duration Timer"] = 2 },
}
]]
local anna, bert, carl = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"

local m = mark()
anna:call "1002"
expect(bert, "StationCallState", { state = "RingIn" }, within "3s", from(m))
bert:answer()
expect(anna, "MediaStreamStarted", within "3s", from(m))
m = mark()
anna:transfer "1003"
expect(carl, "StationCallState", { state = "RingIn" }, within "3s", from(m))
carl:answer()
expect(anna, "MediaStreamStarted", within "3s", from(m))
m = mark()
anna:transfer()
expect(anna, "StationCallState", { state = "OnHook" }, within "1s", from(m), times(2))
never(carl, "StationCallState", { state = "OnHook" }, within "110s", from(m), clause "CAL-01")
expect(carl, "StationCallState", { state = "OnHook" }, within "15s", from(m), clause "CAL-01")
expect(bert, "StationCallState", { state = "OnHook" }, within "1s", from(m), clause "CAL-01")
expect(c, "MaxCallDurationTimeout", within "1s", from(m))
