-- A line that is opened just as its port leaves for a full node must be reported out of service.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm1", "ccm3" },
		g2 = { "ccm3", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	partitions = { "red", "blue" },
	search_spaces = { all = { "red", "blue" }, reds = { "red" }, blues = { "blue" } },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Maximum Number of Registered Devices"] = 2,
	},
}
]], { seed = "64055719", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3" }, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1" }, extended = true, key = "user1", wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1" }, wait = false })

advance "10ms"
app1:open("CTIP_6001", { media = "watch" })
advance "10ms"
app1:devices()
app2:open("CTIP_6001", { media = "watch" })
c:rest({ prove = true })
