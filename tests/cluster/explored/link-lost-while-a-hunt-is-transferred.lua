-- A hunt logs the loss of the node of its next caller.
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
		{ "SEP000000000004", pool = "p2", lines = { { dn = "1004" } } },
		{ "SEP000000000006", pool = "p2", dn = "1006" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000004", "SEP000000000006", "CTIP_6001" } },
	},
	line_groups = { { "lg1", members = { "1006" } } },
	hunt_lists = { { "hl1", group = "g1", line_groups = { "lg1" } } },
	hunt_pilots = { { "7100", hunt_list = "hl1" } },
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "13000811", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, extended = true, key = "user1", wait = false })

app1:open("SEP000000000004")
app1:open("CTIP_6001")
c:phone("SEP000000000004"):call("6001")
app1:answer("CTIP_6001")
app1:conference("CTIP_6001", "7100")
c:phone("SEP000000000004"):hangup()
app1:drop("CTIP_6001")
advance "10ms"
app1:call("CTIP_6001", "1004")
advance "10ms"
app1:answer("SEP000000000004")
app1:consult("SEP000000000004", "7100")
advance "1ms"
c:at("ccm2:callmanager", "CcTransferRes", "freeze ccm2:callmanager", { nth = "1", moment = "before_handled" })
app1:complete("SEP000000000004")
advance "1ms"
c:drop_link("ccm2:callmanager", "ccm1:callmanager")
c:thaw("ccm2:callmanager", { batch = true })
c:rest({ prove = true })
