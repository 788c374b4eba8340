-- CAL-02: a held call of a shared line was resumed at another phone, whose node died at that moment; it was cleared for all.
-- It stays where it is held.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1" }, h = { "ccm2" } },
	pools = { p = "g", q = "h" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "p" },
		{ "SEP000000000020", dn = "3020", pool = "p" },
		{ "SEP000000000021", dn = "3020", pool = "q" },
	},
}
]])
local caller, one, two = c:phone "SEP000000000001", c:phone "SEP000000000020", c:phone "SEP000000000021"
local m = mark()
caller:call "3020"
expect(one, "StationCallState", { state = "RingIn" }, from(m))
one:answer()
expect(caller, "StationCallState", { state = "Connected" }, from(m))
m = mark()
one:hold()
expect(two, "StationCallState", { state = "Hold" }, from(m))
m = mark()
c:crash_at("ccm2:callmanager", "CcSetupReq")
two:resume()
never(caller, "StationCallState", { state = "OnHook" }, within "8s", from(m), clause "CAL-02")
one:resume()
expect(caller, "MediaStreamStarted", from(m), clause "CAL-02")
