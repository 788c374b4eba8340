-- CAL-01: a parked party held the call, another phone of its line resumed it, and it was cleared for all. It stays parked.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	park_numbers = { { "880X", node = "ccm1" } },
	phones = {
		{ "SEP000000000001", count = 4, dn = "1001", pool = "p" },
		{ "SEP000000000020", dn = "3020", pool = "p" },
		{ "SEP000000000021", dn = "3020", pool = "p" },
	},
}
]])
local caller, other = c:phone "SEP000000000001", c:phone "SEP000000000002"
local one, two = c:phone "SEP000000000020", c:phone "SEP000000000021"
local m = mark()
caller:call "3020"
expect(one, "StationCallState", { state = "RingIn" }, from(m))
one:answer()
expect(caller, "StationCallState", { state = "Connected" }, from(m))
caller:park()
expect(caller, "StationCallState", { state = "OnHook" }, from(m))
m = mark()
one:hold()
expect(two, "StationCallState", { state = "Hold" }, from(m))
m = mark()
expect_refused(function() two:resume() end, "REDIRECT_CALL_PENDING_REDIRECT_TRANSACTION")
advance "1s"
other:call "8800"
expect(other, "StationCallState", { state = "Connected" }, from(m), clause "CAL-01")
