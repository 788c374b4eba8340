-- rehome why explains a phone whose avoid time has ended, and that waits for its next poll.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm1" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", lines = { { dn = "1001" } } },
		{ "SEP000000000003", pool = "p2", lines = { { dn = "1003" } } },
	},
}
]], { seed = "5609733", speed = 10 })

advance "2s"
c:freeze("ccm3:callmanager")
advance "55400ms"
c:thaw("ccm3:callmanager", { batch = true })
advance "12700ms"
c:rest({ why = true })
