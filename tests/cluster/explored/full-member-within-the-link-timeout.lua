-- A CTIManager that has just started waits for the link timeout, which is longer in realistic mode.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2", "ccm1" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002" },
		{ "SEP000000000003", pool = "p2", dn = "1003" },
	},
	ports = {
		{ "CTIP_6002", pool = "p2", dn = "6002" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000003", "CTIP_6002" } },
	},
	parameters = {
		["Maximum Number of Registered Devices"] = 3,
	},
}
]], { seed = "15750479", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, key = "user1", wait = false })

advance "1s"
app1:open("CTIP_6002", { media = "dynamic" })
advance "100ms"
c:kill("ccm1:callmanager")
c:kill("ccm1:ctimanager")
c:kill("ccm2:ctimanager")
advance "2s"
c:rest({ prove = true })
