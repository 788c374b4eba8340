-- CAL-01: a held call of a shared line was resumed at a phone that had no room for it, and cleared for all. It stays where it is held.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	phones = {
		{ "SEP000000000001", count = 4, dn = "1001", pool = "p" },
		{ "SEP000000000020", dn = "3020", max_calls = 1, busy_trigger = 1, pool = "p" },
		{ "SEP000000000021", dn = "3020", max_calls = 1, busy_trigger = 1, pool = "p" },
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
m = mark()
two:call "1002"
expect(other, "StationCallState", { state = "RingIn" }, from(m))
other:answer()
expect(two, "StationCallState", { state = "Connected" }, from(m))
m = mark()
one:hold()
expect(two, "StationCallState", { state = "Hold" }, from(m))
advance "1s"
m = mark()
expect_refused(function() two:resume() end, "REDIRECT_CALL_DESTINATION_BUSY")
never(caller, "StationCallState", { state = "OnHook" }, within "2s", from(m), clause "CAL-01")
one:resume()
expect(one, "StationCallState", { state = "Connected" }, from(m), clause "CAL-01")
