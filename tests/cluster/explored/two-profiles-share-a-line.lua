-- Two device profiles share a line. One phone answers its call, and an application that watches
-- the other sees the call become remote.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm3" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001", cfna = "4001", ring = 24, extension_mobility = true },
		{ "SEP000000000002", pool = "p2", dn = "1002" },
		{ "SEP000000000003", pool = "p2", dn = "1001" },
		{ "SEP000000000004", pool = "p2", dn = "1001", extension_mobility = true },
	},
	park_numbers = { { "8830", node = "ccm3" }, },
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000004" } },
		em1 = { password = false }, em2 = { password = false },
	},
	numbers = { { "4001" }, { "4002" } },
	login_services = { { "em", nodes = { "ccm3" } } },
	device_profiles = {
		{ "dp1", lines = { "4001" }, users = { "em1" } },
		{ "dp2", lines = { "4002", "4001" }, users = { "em2" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Station Registration Rate"] = 0,
	},
}
]], { seed = "76083087", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm3" }, extended = true, key = "user1", wait = false })

c:phone("SEP000000000004"):login("em2")
c:phone("SEP000000000002"):call("1001")
c:phone("SEP000000000001"):login("em1")
advance "1ms"
c:phone("SEP000000000003"):answer()
advance "1ms"
c:phone("SEP000000000003"):park()
advance "1ms"
app1:open("SEP000000000004")
advance "5s"
c:phone("SEP000000000001"):answer()
c:rest({ prove = true })
