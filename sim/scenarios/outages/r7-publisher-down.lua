-- Report R7 of docs/internals/sources.md. The publisher loses power. Calls go on, and a subscriber starts
-- from its own copy of the database, but no subscriber takes over its administration.
local c = cluster [[ return {
	nodes = { "pub", "sub1", "sub2" },
	groups = { one = { "sub1" }, two = { "sub2" } }, pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "one" },
		{ "SEP000000000011", dn = "2001", pool = "two" },
	},
} ]]
local ada, ben, cleo = c:phone "1001", c:phone "1002", c:phone "2001"

local function rings(caller, number, called, why)
	local m = mark()
	caller:call(number)
	expect(called, "StationCallState", { state = "RingIn" }, within "5s", from(m), clause(why))
	caller:hangup()
	expect(called, "StationCallState", { state = "OnHook" }, within "5s", from(m))
end

c:power_off "pub"
rings(cleo, "1001", ada, "REP-01")

expect_refused(function() c:set_line("SEP000000000001", { cfb = "1002" }) end,
	"the publisher pub is down", clause "REP-03")

-- A user feature needs no publisher, and reaches the other subscriber.
ada:forward "1002"
expect(ada, "StationForwardStat", { on = true }, within "30s")
settle "5s"
rings(cleo, "1001", ben, "REP-04")

local m = mark()
c:restart("sub2", "callmanager")
expect(cleo, "StationRegisterAck", within "30s", from(m), clause "REP-01")
settle "5s"
rings(cleo, "1001", ben, "REP-04")
