-- Two CTIManagers reopen a port at different members just as both of their applications end. The
-- brief duplicate is allowed.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm1", "ccm2", "ccm3" },
		g2 = { "ccm3", "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002", sip = true, model = 7941, dial_rules = "plan" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
		{ "CTIP_6002", pool = "p1", lines = { { dn = "6002" } } },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "CTIP_6001", "CTIP_6002", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "15160828", speed = 4 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2" }, key = "user1", wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm4", "ccm1", "ccm2", "ccm3" }, wait = false })

app1:filter("keys")
app1:open("SEP000000000001")
advance "10ms"
app1:open("CTIP_6001", { media = "dynamic" })
app1:open("CTIP_6002", { media = "dynamic", auto_accept = true })
app1:auto("answer")
app2:filter("keys")
app2:open("SEP000000000002")
app2:open("CTIP_6001", { media = "dynamic", auto_accept = true })
app2:open("CTIP_6002")
app2:open("CTIRP_5000", { media = "dynamic" })
app2:auto("off")
c:phone("SEP000000000002"):call("6002")
app1:answer("CTIP_6002")
advance "10ms"
c:restart("ccm1:callmanager", { no_wait = true })
advance "1ms"
c:kill("ccm1:callmanager")
app1:autoaccept("CTIP_6002", "on")
app2:close("CTIP_6002")
app2:answer("SEP000000000002")
advance "100ms"
c:start("ccm1:callmanager", { no_wait = true })
advance "2ms"
advance "3ms"
c:kill("app:app1")
c:kill("app:app2")
advance "1ms"
c:rest({ prove = true })
