-- An application registers a device while its provider logs in at another CTIManager. The response to
-- the login must still be recognized.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6001", pool = "p1", lines = { { dn = "6001" } } },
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
]], { seed = "97", speed = 10 })
local app3 = c:app("app3", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, key = "user1", wait = false })

app3:open("CTIP_6001", { media = "dynamic", auto_accept = true })
advance "10ms"
c:term("ccm1:ctimanager")
advance "1ms"
app3:register("CTIP_6001", { media = "static" })
c:rest({ prove = true })
