-- A stale node has accepted a phone of another group, and releases it when it catches up.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm4" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000003", pool = "p2", dn = "1003" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000003" } },
	},
}
]], { seed = "15815821", speed = 4 })
local app3 = c:app("app3", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm4", "ccm2", "ccm3" }, wait = false })

c:kill("ccm4:callmanager")
c:term("ccm4:ctimanager")
c:set_group("g2", "ccm2")
c:start("ccm4:callmanager", { no_wait = true })
advance "2ms"
advance "10s"
app3:open("SEP000000000003")
c:rest({ prove = true })
