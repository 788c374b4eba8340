-- CMF-15: a phone failed over while another one of its line held a call, took that call for its own, and did not go home as long as it was held.
-- CAL-01: and where both held one, resume and hang up were about the other phone's.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { west = { "ccm1", "ccm2" }, east = { "ccm2" } },
	pools = { west = "west", east = "east" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "east" },
		{ "SEP000000000020", dn = "3020", pool = "west" },
		{ "SEP000000000021", dn = "3020", pool = "east" },
	},
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"
local one, two = c:phone "SEP000000000020", c:phone "SEP000000000021"

local function hold(caller, phone)
	local m = mark()
	caller:call "3020"
	expect(phone, "StationCallState", { state = "RingIn" }, from(m))
	phone:answer()
	expect(phone, "MediaStreamStarted", from(m))
	expect(caller, "MediaStreamStarted", from(m))
	m = mark()
	phone:hold()
	expect(phone, "StationCallState", { state = "Hold" }, from(m))
end

hold(anna, two)
local m = mark()
c:kill("ccm1", "callmanager")
expect(one, sequence {
	{ "StationRegisterAck", node = "ccm2" },
	{ "StationCallInfo", calling_party = "1001" },
	{ "StationCallState", state = "Hold" },
}, within "10s", from(m), clause "CMF-02")
m = mark()
c:start("ccm1", "callmanager")
expect(one, "StationRegisterAck", { node = "ccm1" }, from(m), clause "CMF-15")
expect(one, "StationCallState", { state = "Hold" }, from(m))

hold(bert, one)
m = mark()
one:resume()
expect(bert, "MediaStreamStarted", from(m), clause "CAL-01")
expect(one, "MediaStreamStarted", from(m))
m = mark()
one:hold()
expect(one, "StationCallState", { state = "Hold" }, from(m))
one:hangup()
expect(bert, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-01")
never(anna, "StationCallState", within "1s", from(m), clause "CAL-01")
