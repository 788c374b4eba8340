-- CMF-18: a rehome stays pending if its application ends before the target CallManager fails.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm1", "ccm2" },
		g2 = { "ccm1", "ccm2", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	translations = { { "9.XXXX" } },
	route_patterns = { { "98.!" } },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1001" },
		{ "SEP000000000003", pool = "p1", dn = "1003" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
		{ "CTIP_6002", pool = "p1", dn = "6002" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "CTIP_6001", "CTIP_6002", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Station Registration Rate"] = 0,
		["Maximum Number of Registered Devices"] = 4,
	},
}
]], { seed = "1", speed = 4 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, key = "user1", wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm1" }, wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm3", "ccm1" }, wait = false })

advance "10ms"
app1:open("CTIP_6001", { media = "dynamic", auto_accept = true })
app1:open("CTIP_6002", { auto_accept = true })
app1:open("CTIRP_5000", { media = "dynamic", auto_accept = true })
advance "100ms"
app2:open("SEP000000000002")
app2:open("CTIRP_5000")
app3:filter("both")
app3:open("SEP000000000002")
app3:open("CTIP_6001", { media = "watch", auto_accept = true })
app3:open("CTIRP_5000", { media = "watch" })
app1:accept("CTIRP_5000")
c:phone("SEP000000000003"):call("6002")
app2:answer("CTIP_6002")
c:kill("ccm3:callmanager")
app2:open("CTIP_6002", { media = "dynamic" })
app1:answer("CTIP_6002")
c:restart("ccm1:callmanager", { no_wait = true })
advance "100ms"
app3:lineopen("CTIP_6002", "6002")
advance "100ms"
c:phone("SEP000000000002"):call("6002")
advance "1891us"
app2:register("CTIP_6002", { media = "static" })
app1:open("SEP000000000002")
c:start("ccm3:callmanager", { no_wait = true })
advance "1ms"
app3:drop("SEP000000000002")
advance "1ms"
c:phone("SEP000000000001"):select()
c:phone("SEP000000000002"):transfer("5000")
c:reset("SEP000000000002")
app3:open("CTIRP_5000", { media = "dynamic" })
app3:hold("CTIP_6001")
c:phone("SEP000000000001"):hangup()
advance "100ms"
c:phone("SEP000000000001"):call("6001")
app1:autoaccept("CTIP_6001", "off")
advance "10ms"
c:kill("ccm3:callmanager")
advance "825us"
c:start("ccm3:callmanager", { no_wait = true })
advance "3ms"
advance "2ms"
c:term("app:app3")
advance "1ms"
c:kill("ccm3:callmanager")
c:rest({ prove = true })
