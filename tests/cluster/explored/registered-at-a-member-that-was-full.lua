-- A CallManager is full when one CTIManager asks it for a route point, and has room when another
-- does. The first CTIManager must follow the device there instead of closing it.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2", "ccm1", "ccm3" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002" },
	},
	ports = {
		{ "CTIP_6001", pool = "p2", dn = "6001" },
		{ "CTIP_6002", pool = "p2", dn = "6002" },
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
		["Maximum Number of Registered Devices"] = 2,
	},
}
]], { seed = "7", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1" }, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm3", "ccm1" }, wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, wait = false })

advance "100ms"
app1:filter("park")
app1:open("SEP000000000002")
advance "500ms"
app1:open("CTIP_6001", { media = "dynamic" })
advance "1ms"
app1:open("CTIP_6002")
advance "1ms"
app1:open("CTIRP_5000", { media = "dynamic" })
app1:auto("accept")
app2:filter("park")
app2:open("SEP000000000002")
app2:open("CTIP_6001", { media = "watch", auto_accept = true })
app2:open("CTIP_6002", { media = "dynamic", auto_accept = true })
advance "2ms"
app2:open("CTIRP_5000", { media = "watch" })
advance "10ms"
app2:auto("redirect:1001")
advance "1ms"
app3:filter("park")
advance "1ms"
app3:open("SEP000000000002")
advance "10ms"
app3:open("CTIP_6001")
advance "100ms"
app3:open("CTIRP_5000", { media = "dynamic" })
advance "10ms"
app3:unregister("CTIRP_5000")
advance "10ms"
c:restart("ccm1:callmanager", { no_wait = true })
app1:close("SEP000000000002")
c:rest({ prove = true })
