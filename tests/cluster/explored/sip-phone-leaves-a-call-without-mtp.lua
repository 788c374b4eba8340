-- A call without its MTP cannot be held, so it must end when a SIP phone answers another one.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001" } } },
		{ "SEP000000000002", pool = "p2", dn = "1002", sip = true },
		{ "SEP000000000003", pool = "p2", dn = "1003", sip = true, dial_rules = "plan", mtp_required = true },
	},
	media_resources = { { "mr0", type = "bridge", pool = "p1" }, { "mr1", type = "mtp", pool = "p2" }, }, media_groups = { { "mg", members = { "mr0", "mr1" } } }, media_lists = { { "ml", groups = { "mg" } } },
	parameters = {
		["Station Registration Rate"] = 0,
	},
}
]], { seed = "67022375", speed = 20 })

c:term("ccm1:callmanager")
advance "2ms"
c:phone("SEP000000000003"):call("1002")
advance "10ms"
c:phone("SEP000000000002"):answer()
c:phone("SEP000000000001"):call("1002")
advance "10ms"
c:phone("SEP000000000002"):answer()
advance "10ms"
c:rest({ prove = true })
