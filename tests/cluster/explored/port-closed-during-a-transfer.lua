-- A call has a reason for its end if its port is closed while the call is being transferred.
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
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000002", pool = "p2", dn = "1001" },
		{ "SEP000000000004", pool = "p1", dn = "1004", sip = true, dial_rules = "plan" },
	},
	ports = {
		{ "CTIP_6002", pool = "p2", dn = "6002" },
	},
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "SEP000000000004", "CTIP_6002" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "13005627", speed = 10 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm2", "ccm3" }, key = "user2", wait = false })

app1:open("CTIP_6002")
c:slow("ccm1:callmanager", "ccm2:callmanager", "15ms")
advance "100ms"
c:phone("SEP000000000004"):call("6002")
advance "100ms"
app1:answer("CTIP_6002")
app1:consult("CTIP_6002", "1001")
app1:complete("CTIP_6002")
app1:close("CTIP_6002")
advance "100ms"
c:rest({ prove = true })
