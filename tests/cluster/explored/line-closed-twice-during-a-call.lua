-- An application closes a line twice during a provider failover, and must still end the stream of its call.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001", sip = true, dial_rules = "plan" },
	},
	ports = {
		{ "CTIP_6002", pool = "p1", lines = { { dn = "6002" } } },
	},
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIP_6002" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "63003998", speed = 1 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm2", "ccm1" }, key = "user2", wait = false })

app1:open("CTIP_6002")
advance "500ms"
c:phone("SEP000000000001"):call("6002")
advance "500ms"
app1:answer("CTIP_6002")
advance "10ms"
c:term("ccm2:ctimanager")
advance "4ms"
app1:register("CTIP_6002", { media = "dynamic" })
app1:lineclose("CTIP_6002", "6002")
app1:lineclose("CTIP_6002", "6002")
advance "1ms"
c:rest({ prove = true })
