-- An application registers and then closes a port that could not be reopened. The registration
-- must be answered at once.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1", "ccm3", "ccm2" },
		g2 = { "ccm2", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1001" },
		{ "SEP000000000003", pool = "p2", dn = "1001" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "SEP000000000003", "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Station Registration Rate"] = 0,
		["Maximum Number of Registered Devices"] = 3,
	},
}
]], { seed = "13115889", speed = 4 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2", "ccm3" }, extended = true, wait = false })

app1:open("CTIP_6001", { media = "dynamic" })
c:kill("ccm1:callmanager")
advance "10ms"
c:term("ccm1:ctimanager")
c:term("ccm3:callmanager")
advance "10ms"
app1:register("CTIP_6001")
app1:close("CTIP_6001")
c:rest({ prove = true })
