-- An application retrieves a parked call that was transferred to a phone that still rings. It gets
-- its response at once (MGR-14).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", lines = { { dn = "1001" } } },
		{ "SEP000000000002", pool = "p2", dn = "1002" },
		{ "SEP000000000005", pool = "p2", dn = "1005", auto_answer = "speaker" },
	},
	park_numbers = { { "882X", node = "ccm2" }, },
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "SEP000000000005" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "76284375", speed = 1 })
local app2 = c:app("app2", { user = "user2", heartbeat = "30s", ctimanagers = { "ccm2" }, extended = true, key = "user2", wait = false })

app2:open("SEP000000000002")
app2:open("SEP000000000005")
c:phone("SEP000000000002"):call("1005")
advance "10ms"
app2:park("SEP000000000005")
c:phone("SEP000000000001"):offhook()
app2:call("SEP000000000002", "1001")
advance "1s"
app2:direct_transfer("SEP000000000002")
advance "10ms"
app2:unpark("SEP000000000002", "8820")
c:rest({ prove = true })
