-- CAL-01: who called his own number rang his own phone. His line is busy, and calls for it go where they go then; another phone of the line
-- rings.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = {
		{ "SEP000000000001", dn = "1001" },
		{ "SEP000000000002", dn = "1002", cfb = "1001" },
		{ "SEP000000000003", dn = "1003" },
		{ "SEP000000000004", dn = "1003" },
	},
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"
local one, two = c:phone "SEP000000000003", c:phone "SEP000000000004"

local m = mark()
anna:call "1001"
expect(anna, "StationCallState", { state = "Busy" }, from(m), clause "CAL-01")
never(anna, "StationCallState", { state = "RingIn" }, within "100ms", from(m), clause "CAL-01")
anna:hangup()

m = mark()
bert:call "1002"
expect(anna, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
bert:hangup()

m = mark()
one:call "1003"
expect(two, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
two:answer()
expect(one, "MediaStreamStarted", from(m), clause "CAL-01")
never(one, "StationCallState", { state = "RingIn" }, within "100ms", from(m), clause "CAL-01")
