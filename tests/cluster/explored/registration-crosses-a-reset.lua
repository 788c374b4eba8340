-- A registration that crosses a reset of the port ends when its application fails.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm1" },
		g2 = { "ccm1", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6001", pool = "p2", dn = "6001" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "15913274", speed = 20 })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3" }, wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm1" }, wait = false })

app3:open("CTIP_6001", { media = "dynamic" })
advance "10ms"
c:slow("ccm3:ctimanager", "ccm1:callmanager", "320ms")
c:reset("CTIP_6001")
advance "200ms"
app2:open("CTIP_6001", { media = "dynamic", auto_accept = true })
advance "300ms"
c:kill("app:app2")
c:rest({ prove = true })
