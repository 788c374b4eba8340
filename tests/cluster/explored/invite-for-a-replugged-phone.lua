-- An outside phone is unplugged and plugged in again while an INVITE for it is in its queue.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { { "ccm1" }, "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2", "ccm1" },
		g2 = { "ccm3", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000005", pool = "p1", dn = "1005" },
		{ "SEP000000002001", pool = "p1", dn = "2001", digest_user = "2001", digest_password = "secret" },
	},
	line_groups = {
		{ "lg1", members = { "2001" } },
		{ "lg2", members = { "2001" } },
	},
	hunt_lists = {
		{ "hl1", group = "g2", line_groups = { "lg1", "lg2" } },
		{ "hl2", group = "g1", line_groups = { "lg2", "lg1" } },
	},
	hunt_pilots = {
		{ "7100", hunt_list = "hl1" },
		{ "710X", hunt_list = "hl2" },
	},
}
]], { seed = "16011465", speed = 10 })

c:start_outside("SEP000000002001", { nodes = "ccm1,ccm2,ccm3" })
c:phone("SEP000000000005"):call("7100")
advance "1ms"
c:freeze("phones")
c:phone("SEP000000002001"):unplug()
c:phone("SEP000000002001"):plug()
advance "10ms"
c:thaw("phones", { batch = true })
c:rest({ prove = true })
