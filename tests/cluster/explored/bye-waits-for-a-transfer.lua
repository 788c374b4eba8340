-- A SIP phone hangs up while its leg is locked for a transfer, so the CallManager still has the
-- call (CAL-01).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000004", pool = "p2", dn = "1004" },
		{ "SEP000000000006", pool = "p2", dn = "1006", sip = true, dial_rules = "plan" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000004", "SEP000000000006", "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "76249542", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm2" }, key = "user1", wait = false })

app1:open("CTIP_6001")
c:slow("ccm1:callmanager", "ccm2:callmanager", "15ms")
advance "10s"
c:phone("SEP000000000006"):call("6001")
advance "100ms"
app1:answer("CTIP_6001")
advance "100ms"
c:phone("SEP000000000006"):transfer("1004")
c:phone("SEP000000000004"):answer()
c:phone("SEP000000000006"):transfer()
c:phone("SEP000000000006"):hangup()
advance "10ms"
c:rest({ prove = true })
