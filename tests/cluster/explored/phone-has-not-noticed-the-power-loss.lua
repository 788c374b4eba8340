-- The recovery is not complete while a phone still counts on a node without power.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { { "ccm1" }, "ccm2" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
	},
	ports = {
		{ "CTIP_6001", pool = "p2", dn = "6001" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Node Boot Time"] = 0,
	},
}
]], { seed = "15781805", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm1" }, extended = true, key = "user1", wait = false })

app1:open("CTIP_6001", { media = "none", auto_accept = true })
advance "500ms"
c:phone("SEP000000000001"):call("6001")
advance "10ms"
c:power_off("ccm2")
c:rest({ prove = true })
