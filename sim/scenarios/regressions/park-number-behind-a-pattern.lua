-- CAL-01: a translation or a route pattern whose result is a park number retrieves the parked call.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { first = { "ccm1" }, second = { "ccm2" } },
	pools = { first = "first", second = "second" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "first" },
		{ "SEP000000000003", dn = "1003", pool = "second" },
	},
	translations = { { "55", mask = "8810" } },
	route_patterns = { { "9.XXXX", discard = "PreDot" } },
	park_numbers = { { "8810", node = "ccm1" } },
}
]])
local caller, parker = c:phone "SEP000000000001", c:phone "SEP000000000002"
local retriever = c:phone "SEP000000000003"

for _, digits in ipairs { "55", "98810" } do
	local m = mark()
	caller:call "1002"
	expect(parker, "StationCallState", { state = "RingIn" }, from(m))
	parker:answer()
	expect(parker, "MediaStreamStarted", from(m))
	m = mark()
	parker:park()
	expect(parker, "StationCallState", { state = "OnHook" }, from(m))
	m = mark()
	retriever:call(digits)
	expect(retriever, "StationCallState", { state = "Connected" }, from(m), clause "CAL-01")
	expect(retriever, "MediaStreamStarted", from(m), clause "CAL-01")
	m = mark()
	retriever:hangup()
	expect(caller, "StationCallState", { state = "OnHook" }, from(m))
end
