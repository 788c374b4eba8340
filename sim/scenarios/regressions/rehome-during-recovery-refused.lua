-- CMF-16: a route point that is still recovering from a CallManager failure begins to rehome, and every member refuses
-- its line. The application was not notified of that rehome, so it must not be notified that the rehome failed.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm1", "ccm2", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	sites = {
		site1 = { pools = { { "p1", srst = true } }, },
	},
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002" },
	},
	ports = {
		{ "CTIP_6002", pool = "p1", dn = "6002" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "CTIP_6002", "CTIRP_5000" } },
	},
}
]], { races = true, seed = "12119607", speed = 4,
	-- The race needs a service that is back at once.
	parameters = { ["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0 } })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, extended = true, key = "user1", wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm3" }, key = "user1", wait = false })

advance "10ms"
app1:open("SEP000000000002")
advance "100ms"
app1:open("CTIP_6002", { media = "dynamic" })
advance "1ms"
app1:open("CTIRP_5000")
advance "100ms"
app1:auto("answer")
advance "1ms"
app2:open("SEP000000000002")
advance "1s"
app2:open("CTIRP_5000", { media = "static", auto_accept = true })
app2:auto("off")
advance "400ms"
app3:open("SEP000000000002")
advance "500ms"
app3:open("CTIRP_5000", { auto_accept = true })
advance "1ms"
app3:auto("off")
advance "10ms"
c:term("ccm1:ctimanager")
app3:autoaccept("CTIRP_5000", "off")
advance "4646us"
app1:open("CTIRP_5000", { media = "dynamic" })
app1:lineclose("CTIRP_5000", "5000")
app1:drop("CTIRP_5000")
app1:autoaccept("CTIRP_5000", "off")
advance "273us"
c:kill("ccm2:ctimanager")
advance "453us"
c:phone("SEP000000000002"):call("5000")
advance "624us"
c:restart("ccm1:callmanager", { no_wait = true })
advance "400ms"
app2:dtmf("SEP000000000001", "12#")
advance "6s"
c:phone("SEP000000000002"):park()
c:start("ccm1:ctimanager", { no_wait = true })
c:phone("SEP000000000001"):answer()
advance "300ms"
c:phone("SEP000000000002"):call("5000")
advance "1s"
app1:answer("CTIRP_5000")
advance "1ms"
c:administer("change line CTIRP_5000 1 --allowcticontrolflag f")
app1:open("CTIRP_5000", { media = "dynamic", auto_accept = true })
app1:answer("CTIRP_5000")
app1:close("CTIRP_5000")
advance "10ms"
app1:unregister("CTIRP_5000")
app1:close("CTIRP_5000")
c:restart("ccm1:callmanager", { no_wait = true })
advance "10ms"
c:rest({ prove = true })
