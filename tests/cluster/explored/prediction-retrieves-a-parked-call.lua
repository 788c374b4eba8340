-- A prediction for a park number is checked against the parked call that the caller retrieves.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2", "ccm1" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001", cfna = "1001", pickup_group = "all" }, { dn = "1501" } } },
		{ "SEP000000000002", pool = "p2", dn = "1002", cfna = "777", pickup_group = "all" },
	},
	ports = {
		{ "CTIP_6001", pool = "p2", lines = { { dn = "6001", cfna = "1001" }, { dn = "6501" } } },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000", cfna = "5500", cfof = "1001" },
	},
	gateways = { { "gw1", pool = "p1", protocol = "H.323", answer = true, circuit = "cas", srst_patterns = { "3XXX" } }, { "gw2", pool = "p2", protocol = "H.323", answer = true, circuit = "cas" }, }, route_groups = { { "pstn", trunks = { "gw1", "gw2" } } }, route_lists = { { "out", route_groups = { "pstn" }, group = "g1" } }, route_patterns = { { "3XXX", route_list = "out" } },
	park_numbers = { { "8810", node = "ccm1" }, { "882X", node = "ccm2" }, },
	pickup_groups = { { "all", number = "7900" } },
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled", "Standard CTI Allow Reception of SRTP Key Material", "Standard CTI Secure Connection" },
			devices = { "CTIP_6001", "CTIRP_5000" } },
		user2 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled", "Standard CTI Secure Connection" },
			devices = { "SEP000000000002", "CTIP_6001", "CTIRP_5000" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Station Boot Time"] = 3,
		["Station Registration Rate"] = 0,
		["Maximum Devices Per Provider"] = 1,
		["Maximum Devices Per Node"] = 1,
		["Owner Alive Timer"] = 51,
		["Call Park Reversion Timer"] = 1,
		["Auto Call Pickup Enabled"] = true,
		["Allow Peer to Preserve H.323 Calls"] = true,
	},
}
]], { seed = "53007015", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm2", "ccm1" }, extended = true, key = "user1", wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, extended = true, wait = false })
local app3 = c:app("app3", { user = "user2", heartbeat = "30s", ctimanagers = { "ccm2", "ccm1" }, key = "user2", wait = false })

advance "30631us"
app1:open("CTIP_6001")
advance "47569us"
app1:open("CTIRP_5000", { media = "dynamic" })
advance "21268us"
app2:filter("keys")
advance "42338us"
app2:open("CTIRP_5000", { media = "none" })
advance "6977us"
app2:auto("accept")
advance "20630us"
app3:open("SEP000000000002")
advance "354ms"
app3:open("CTIRP_5000", { media = "dynamic" })
advance "26305us"
app3:auto("accept")
advance "14300us"
c:phone("SEP000000000002"):rmlstc()
advance "38145us"
c:phone("SEP000000000001"):hold()
advance "10467us"
app3:filter("park")
advance "990ms"
c:phone("SEP000000000002"):call("1001")
advance "26417us"
c:phone("SEP000000000001"):answer()
advance "22760us"
c:phone("SEP000000000001"):park()
advance "58981us"
c:phone("SEP000000000002"):call("8816")
advance "13430us"
c:set_device("SEP000000000001", { cti = "restricted" })
app2:open("SEP000000000001")
advance "1ms"
c:at("ccm1:callmanager", "CcLineCloseReq", "freeze ccm1:callmanager")
c:reset("SEP000000000001")
c:reset("SEP000000000001")
app2:pickup("SEP000000000001")
app2:accept("SEP000000000001")
app2:redirect("SEP000000000001", "1002")
app2:join("SEP000000000001")
advance "1ms"
app2:setrtp("SEP000000000001")
advance "1ms"
app2:passthrough("SEP000000000001", "1002")
advance "1s"
app2:hold("SEP000000000001")
advance "5ms"
c:thaw("ccm1:callmanager", { batch = true })
advance "517us"
app3:open("CTIRP_5000", { media = "static" })
advance "990ms"
c:phone("SEP000000000001"):dirtrfr()
advance "38226us"
c:phone("SEP000000000002"):answer()
advance "2010us"
c:phone("gw2"):hangup()
advance "26290us"
c:phone("SEP000000000001"):call("1001")
advance "25278us"
app1:answer("SEP000000000001")
advance "39670us"
c:freeze("ccm1:callmanager")
advance "10176us"
app1:hold("SEP000000000001")
advance "4488us"
app1:close("SEP000000000001")
advance "279552us"
c:phone("SEP000000000001"):hangup()
advance "816us"
app2:autoaccept("SEP000000000001", "off")
advance "1ms"
c:associate("user1", "SEP000000000001")
advance "3ms"
app1:open("SEP000000000001")
c:thaw("ccm1:callmanager", { batch = true })
advance "850ms"
c:cut("gw2", "ccm2")
advance "31460us"
c:phone("gw2"):hangup()
advance "15748us"
c:phone("SEP000000000001"):call("5000")
advance "294ms"
c:heal("gw2", "ccm2")
c:phone("SEP000000000002"):call("1002")
advance "466ms"
app1:open("SEP000000000002")
advance "70892us"
c:reset("SEP000000000002")
advance "7520us"
app2:drop("SEP000000000002")
advance "10560us"
app1:autoaccept("SEP000000000002", "on")
advance "3100us"
c:rest({ prove = true })
