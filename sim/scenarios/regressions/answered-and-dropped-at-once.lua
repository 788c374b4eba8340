-- A device of a shared line answers, and is dropped or lost before it learns that it has got the
-- call. The caller, on another node, is already connected and must be released (CAL-01).
local c = cluster [[return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1" }, g2 = { "ccm2" } },
	pools = { p1 = "g1", p2 = "g2" },
	ports = { { "CTIP_6001", pool = "p1", dn = "6001" } },
	phones = {
		{ "SEP000000000002", pool = "p2", dn = "1002" },
		{ "SEP000000000003", pool = "p2", dn = "1002" },
	},
	users = { both = { password = "both", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001", "SEP000000000002" } } },
}]]
local port, phone = "CTIP_6001", "SEP000000000002"
local caller = c:app("caller", { user = "both", ctimanagers = { "ccm1" } })
local called = c:app("called", { user = "both", ctimanagers = { "ccm2" } })

caller:open(port)
called:open(phone)
expect(caller, "LineInService", { device = port })
expect(called, "LineInService", { device = phone })

local function answers_and(leaves)
	local m = mark()
	caller:call(port, "1002")
	expect(called, "NewCall", from(m))
	c:slow("ccm1:callmanager", "ccm2:callmanager", "1s")
	c:phone(phone):answer()
	expect(caller, "CallStateChanged", { state = "CONNECTED" }, from(m))
	leaves()
	expect(caller, "CallClosed", from(m), clause "CAL-01")
	c:slow("ccm1:callmanager", "ccm2:callmanager", "0ms")
	advance "2s"
end

answers_and(function() called:drop(phone) end)
answers_and(function() c:kill "phones" end)
