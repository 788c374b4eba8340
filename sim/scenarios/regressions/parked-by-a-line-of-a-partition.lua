-- CAL-01: a parked call went back to who had parked it only if the caller could have dialled that line. From a partition that is in
-- no calling search space of his he stayed parked for ever.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	partitions = { "sales" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000002", dn = "1002", partition = "sales" } },
	park_numbers = { { "8810", node = "ccm1" } },
	parameters = { ["Call Park Reversion Timer"] = 1 },
}
]])
local caller, seller = c:phone "SEP000000000001", c:phone "SEP000000000002"

caller:call "1002"
expect(caller, "StationCallState", { state = "InvalidNumber" }, clause "CAL-01")
caller:hangup()
local m = mark()
seller:call "1001"
expect(caller, "StationCallState", { state = "RingIn" }, from(m))
caller:answer()
expect(seller, "MediaStreamStarted", from(m))
m = mark()
seller:park()
expect(seller, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
seller:answer()
expect(caller, "MediaStreamStarted", from(m), clause "CAL-01")
