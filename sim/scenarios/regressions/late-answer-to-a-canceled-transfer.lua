-- CAL-04: a leg's agreement to a transfer that was canceled meanwhile does not count for the next request.
-- Otherwise a call would be parked, or retrieved, although its other side has refused.
strict(false) -- an action that loses the race is refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { one = { "ccm1" }, two = { "ccm2" } },
	pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "one" },
		{ "SEP000000000002", dn = "1002", pool = "one" },
		{ "SEP000000000003", dn = "2001", pool = "two" },
		{ "SEP000000000004", dn = "2002", pool = "two" },
		{ "SEP000000000005", dn = "2003", pool = "two" },
	},
	park_numbers = { { "881X", node = "ccm1" }, { "882X", node = "ccm2" } },
	users = { operator = { password = "secret", groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } } },
}
]], { virtual = true }) -- it times requests in milliseconds, and needs c:rest between its parts
local app = c:app("app", { user = "operator", ctimanagers = { "ccm2" } })
local far, other = c:phone "1001", c:phone "1002"
local near, first, second = c:phone "2001", c:phone "2002", c:phone "2003"

local function slow() c:slow("ccm1:callmanager", "ccm2:callmanager", "50ms") end

for n = 3, 5 do app:open("SEP00000000000" .. n) end

-- A conference agrees to a transfer, which is canceled. It refuses the park that follows at once.
c:talk(first, near)
app:hold "SEP000000000003"
app:call("SEP000000000003", "1001")
advance "1s"
far:answer()
advance "1s"
far:conference "1002"
advance "1s"
other:answer()
advance "1s"
far:conference()
advance "1s"
slow()
app:direct_transfer "SEP000000000003"
app:drop "SEP000000000004"
expect_refused(function() app:park "SEP000000000003" end, "UNSUPPORTED_CALL_PARK_TYPE")
advance "1s"
c:rest({ prove = true })

-- A parked party agrees to a retrieval, which is canceled. It refuses the next, because it is parking the call itself.
c:talk(far, near)
near:park()
advance "1s"
slow()
first:call "8820"
advance "5ms"
first:hangup()
advance "30ms"
second:call "8820"
advance "25ms"
far:park()
advance "1s"
never(second, "MediaStreamStarted", within "1s")
c:rest({ prove = true })
