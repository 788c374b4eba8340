-- A call that a port parks just before it is closed was not dropped.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2" },
		g3 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2", p3 = "g3" },
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
		{ "CTIP_6002", pool = "p2", dn = "6002" },
	},
	park_numbers = { { "881X", node = "ccm1" }, },
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001", "CTIP_6002" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "13009152", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3" }, key = "user1", wait = false })

app1:open("CTIP_6001")
app1:open("CTIP_6002")
c:slow("ccm1:callmanager", "ccm2:callmanager", "15ms")
advance "100ms"
app1:call("CTIP_6002", "6001")
advance "100ms"
app1:answer("CTIP_6001")
app1:park("CTIP_6001")
app1:close("CTIP_6001")
app1:drop("CTIP_6002")
c:rest({ prove = true })
