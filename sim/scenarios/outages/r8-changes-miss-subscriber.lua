-- Report R8 of docs/internals/sources.md. Changes made by the administrator have no effect on the phones of
-- one subscriber. Restarting its CallManager does not help; repairing its replication does.
-- The report is about release 3, whose phones could not set Forward All then. Later ones can.
local c = cluster [[ return {
	nodes = { "pub", "sub" },
	groups = { near = { "pub" }, far = { "sub" } }, pools = { near = "near", far = "far" },
	phones = {
		{ "SEP000000000001", count = 3, dn = "1001", pool = "near" },
		{ "SEP000000000011", count = 3, dn = "2001", pool = "far" },
	},
} ]]

local function rings(from_number, number, ringing, why)
	local m, caller, called = mark(), c:phone(from_number), c:phone(ringing)
	caller:call(number)
	expect(called, "StationCallState", { state = "RingIn" }, within "5s", from(m), clause(why))
	caller:hangup()
	expect(called, "StationCallState", { state = "OnHook" }, within "5s", from(m))
end

c:break_replication "sub"
c:set_line("SEP000000000002", { cfa = "1003" })
c:set_line("SEP000000000012", { cfa = "2003" })
advance "500ms"
rings("1001", "1002", "1003", "REP-05")
rings("2001", "2002", "2002", "REP-05")

local m = mark()
c:restart("sub", "callmanager")
for _, number in ipairs { "2001", "2002", "2003" } do
	expect(c:phone(number), "StationRegisterAck", within "30s", from(m))
end
settle "5s"
rings("2001", "2002", "2002", "REP-01")

c:repair_replication "sub"
advance(scaled "10s")
advance "500ms"
rings("2001", "2002", "2003", "REP-02")
