-- A model that has only SIP sends a whole number at once, although it has no dial rules.
local c = cluster [[ return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	phones = { { "SEP000000001001", dn = "1001", model = 8845 }, { "SEP000000001002", dn = "1002" } },
	translations = { { "6.X+#", discard = "PreDot Trailing-#" } },
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of Phones supporting Connected Xfer and conf" },
		devices = { "SEP000000001001" } } },
	parameters = { ["T302 Timer"] = 60000 },
} ]]
local caller, callee = c:phone "1001", c:phone "1002"
local ivr = c:app("ivr", { ctimanagers = { "ccm1" } })
ivr:open "SEP000000001001"
expect(ivr, "LineInService")

local function rings_at_once()
	expect(callee, "StationCallState", { state = "RingIn" }, clause "DEV-07")
	expect(ivr, "CallStateChanged", { state = "RINGBACK" })
	ivr:drop "SEP000000001001"
	expect(callee, "StationCallState", { state = "OnHook" })
	settle "5s"
end

-- The # is a terminator in the second number, and part of the pattern in the third.
for _, number in ipairs { "1002", "1002#", "61002#" } do
	caller:call(number)
	rings_at_once()
end
ivr:call("SEP000000001001", "1002")
rings_at_once()
c:rest()
