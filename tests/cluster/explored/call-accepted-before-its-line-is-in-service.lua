-- A call is offered and accepted while app3's line is still failing over. It must arrive there as an
-- existing call, not as a new one that was never offered.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm3", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000003", pool = "p2", dn = "1003" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000003", "CTIRP_5000" } },
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000003", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "8013594", speed = 20 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm3" }, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm3" }, extended = true, key = "user1", wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1" }, key = "user1", wait = false })

app1:open("CTIRP_5000")
advance "2s"
app3:open("CTIRP_5000", { media = "dynamic", auto_accept = true })
advance "1s"
app2:open("CTIRP_5000", { media = "none" })
c:restart("ccm3:callmanager", { no_wait = true })
advance "1ms"
c:phone("SEP000000000003"):call("5000")
advance "10ms"
c:rest({ prove = true })
