-- A route point is reopened through a CTIManager that has just started and has reached only a full
-- CallManager. It must wait for the other members instead of being closed (CMF-11).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1", "ccm3", "ccm2" },
		g2 = { "ccm3", "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001", sip = true, dial_rules = "plan" },
		{ "SEP000000000002", pool = "p2", lines = { { dn = "1001", auto_answer = "speaker" } } },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
		{ "CTIP_6002", pool = "p2", dn = "6002" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "CTIP_6001", "CTIP_6002", "CTIRP_5000" } },
		user2 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIP_6001", "CTIP_6002", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Maximum Number of Registered Devices"] = 3,
	},
}
]], { seed = "5", speed = 20 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, wait = false })
local app2 = c:app("app2", { user = "user2", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, extended = true, wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm3", "ccm1" }, wait = false })

app1:filter("park")
advance "10ms"
app1:open("CTIP_6002", { media = "dynamic" })
app1:open("CTIRP_5000", { auto_accept = true })
app2:filter("park")
app2:open("CTIP_6001", { media = "dynamic" })
advance "100ms"
app2:open("CTIP_6002", { media = "dynamic" })
advance "3ms"
app1:close("SEP000000000002")
app2:close("SEP000000000002")
app2:drop("SEP000000000002")
c:phone("SEP000000000001"):call("1001")
c:term("ccm1:ctimanager")
app3:answer("SEP000000000002")
c:restart("ccm2:ctimanager", { no_wait = true })
c:restart("ccm1:callmanager", { no_wait = true })
c:rest({ prove = true })
