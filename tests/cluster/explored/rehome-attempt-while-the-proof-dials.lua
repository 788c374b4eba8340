-- MED-03: the route point tries a full node while the caller of the proof dials. Its line is then out of service
-- for a moment, which does not mean that the call has been offered.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	partitions = { "red", "blue" },
	search_spaces = { all = { "red", "blue" }, reds = { "red" }, blues = { "blue" } },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001", sip = true },
		{ "SEP000000000002", pool = "p1", dn = "1002", sip = true, dial_rules = "plan" },
		{ "SEP000000000003", pool = "p2", dn = "1003", sip = true, dial_rules = "plan" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
		{ "CTIP_6002", pool = "p1", dn = "6002" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000", cfna = "1002" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001", "CTIP_6002", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Station Registration Rate"] = 0,
		["Maximum Outstanding Opens Per CallManager"] = 1,
		["Maximum Number of Registered Devices"] = 4,
	},
}
]], { seed = "91253913", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, extended = true, key = "user1", wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm1" }, extended = true, key = "user1", wait = false })

advance "500ms"
app1:filter("park")
app1:open("CTIP_6001", { media = "dynamic", auto_accept = true })
advance "1ms"
app1:open("CTIP_6002", { media = "dynamic", auto_accept = true })
advance "7710ms"
app1:open("CTIRP_5000", { media = "dynamic" })
advance "1s"
app1:devices()
app2:filter("park")
app2:open("CTIP_6002")
app2:open("CTIRP_5000", { media = "dynamic" })
advance "10ms"
app2:devices()
c:kill("ccm1:ctimanager")
advance "10ms"
c:term("ccm2:ctimanager")
c:start("ccm2:ctimanager", { no_wait = true })
advance "2ms"
c:term("ccm1:callmanager")
advance "500ms"
c:phone("SEP000000000001"):call("1001")
c:phone("SEP000000000003"):answer()
advance "400ms"
c:phone("SEP000000000002"):call("5000")
advance "1ms"
app1:answer("CTIRP_5000")
c:restart("ccm2:ctimanager", { no_wait = true })
app1:hold("CTIRP_5000")
advance "10ms"
c:phone("SEP000000000002"):call("5000")
app1:autoaccept("CTIRP_5000", "on")
c:phone("SEP000000000003"):call("5000")
app1:lineopen("CTIRP_5000", "5000")
c:kill("ccm2:ctimanager")
advance "60ms"
app1:lineopen("CTIRP_5000", "5000")
app1:open("CTIRP_5000", { media = "none", auto_accept = true })
advance "1s"
c:phone("SEP000000000002"):conference("1003")
c:phone("SEP000000000003"):answer()
app1:open("CTIRP_5000", { auto_accept = true })
c:rest({ prove = true })
