-- A phone starts a call while its other call is being transferred, and retrieves that call before
-- it is on hold. The new call gives way.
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
		{ "SEP000000000001", pool = "p1", lines = { { dn = "1001" } } },
		{ "SEP000000000003", pool = "p1", lines = { { dn = "1003" } } },
	},
	ports = {
		{ "CTIP_6002", pool = "p2", lines = { { dn = "6002" } } },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000003", "CTIP_6002" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "76003786", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2" }, wait = false })

app1:open("SEP000000000001")
advance "1s"
app1:open("SEP000000000003")
app1:open("CTIP_6002")
advance "10ms"
app1:call("CTIP_6002", "1001")
advance "10ms"
app1:answer("SEP000000000001")
advance "10ms"
app1:consult("CTIP_6002", "1003")
advance "100ms"
app1:answer("SEP000000000003")
app1:complete("CTIP_6002")
advance "382us"
app1:call("SEP000000000003")
app1:retrieve("SEP000000000003")
advance "10ms"
c:rest({ prove = true })
