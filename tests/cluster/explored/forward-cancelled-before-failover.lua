-- An application changes Call Forward All of its port, which then moves to another CallManager. The
-- new CallManager must use the current setting.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { { "ccm1" }, "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm1" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001" } } },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001", cfa = "1001" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "1015", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm3" }, key = "user1", wait = false })

app1:open("CTIP_6001")
advance "10ms"
app1:forward("CTIP_6001")
advance "3s"
c:kill("ccm3:callmanager")
advance "1s"
c:start("ccm3:callmanager", { no_wait = true })
advance "2ms"
advance "3s"
c:rest({ prove = true })
