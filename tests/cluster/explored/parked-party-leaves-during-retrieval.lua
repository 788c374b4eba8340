-- A retrieval has a reason for its end if the parked party hangs up at the last moment.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000004", pool = "p2", dn = "1004" },
		{ "SEP000000000006", pool = "p2", dn = "1006" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	park_numbers = { { "881X", node = "ccm1" }, },
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000004", "SEP000000000006", "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "13003196", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm1" }, key = "user1", wait = false })

app1:open("SEP000000000004")
app1:open("SEP000000000006")
app1:open("CTIP_6001")
c:slow("ccm1:callmanager", "ccm2:callmanager", "15ms")
advance "100ms"
c:phone("SEP000000000004"):call("6001")
advance "100ms"
app1:answer("CTIP_6001")
app1:park("CTIP_6001")
advance "100ms"
app1:unpark("SEP000000000006", "8810")
advance "50ms"
app1:drop("SEP000000000004")
advance "100ms"
c:rest({ prove = true })
