-- CAL-01: a # is part of a number that an SCCP phone sends en bloc, so 50 digits and a # are too long. The invariant
-- checker took it for a terminator, and expected digit analysis.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = { { "SEP000000000001", dn = "1001", enbloc = true } },
}
]]
local phone = c:phone "1001"

c:slow("ccm1:callmanager", "phones", "2s") -- so that the phone has all digits before the dial tone
phone:offhook()
phone:dial "3"
phone:dial(("0"):rep(49) .. "#")
phone:wait_for_state "REORDER"
c:rest({ prove = true })
