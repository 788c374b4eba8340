-- A line is opened again while libcti undoes an open that was answered too late. Call events of the
-- late open must not reach the application.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2", "ccm1" },
		g2 = { "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001", cfb = "1002" } } },
		{ "SEP000000000002", pool = "p2", dn = "1002", cfna = "1002" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", lines = { { dn = "6001" } } },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", lines = { { dn = "5000" } } },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "CTIP_6001", "CTIRP_5000" } },
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIP_6001", "CTIRP_5000" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Station Registration Rate"] = 0,
		["Maximum Number of Registered Devices"] = 2,
	},
}
]], { seed = "15253284", speed = 10 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm2", "ccm1" }, extended = true, key = "user2", wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1" }, key = "user1", wait = false })

c:phone("SEP000000000001"):call("1001")
app2:answer("SEP000000000001")
advance "10ms"
c:term("ccm1:ctimanager")
c:term("ccm2:callmanager")
advance "1ms"
app2:auto("answer")
c:freeze("ccm2:ctimanager")
app2:open("SEP000000000002")
app1:lineopen("SEP000000000002", "1002")
c:start("ccm1:ctimanager", { no_wait = true })
advance "2ms"
app2:answer("CTIP_6001")
c:slow("app:app2", "ccm1:ctimanager", "20ms")
app2:close("SEP000000000001")
advance "7s"
c:at("ccm1:ctimanager", "CtiDeviceCloseDeviceRes", "freeze ccm1:ctimanager", { nth = "1", moment = "before_handled" })
advance "1ms"
c:start("ccm2:callmanager", { no_wait = true })
advance "2ms"
advance "500ms"
c:phone("SEP000000000002"):call("5000")
app1:close("CTIRP_5000")
app2:redirect("SEP000000000002", "1002")
app2:direct_transfer("CTIP_6001")
advance "1ms"
c:freeze("ccm2:callmanager")
app2:open("SEP000000000002")
advance "100ms"
c:thaw("ccm2:callmanager", { batch = true })
advance "30ms"
app1:open("CTIP_6001", { media = "dynamic" })
advance "30ms"
app1:close("CTIP_6001")
app2:close("CTIP_6001")
app2:register("CTIP_6001", { media = "static" })
app1:call("CTIP_6001", "1001")
app1:open("CTIP_6001", { media = "dynamic" })
advance "4300ms"
c:rest({ prove = true })
