-- A port is held at its second member for another application, and its line is restricted there.
-- The open must end in a close (CMF-11) instead of being retried forever.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2", "ccm1" },
		g2 = { "ccm2", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1001" },
		{ "SEP000000000003", pool = "p2", dn = "1003" },
	},
	ports = {
		{ "CTIP_6001", pool = "p2", dn = "6001" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIP_6001", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Station Registration Rate"] = 0,
		["Maximum Outstanding Opens Per CallManager"] = 1,
		["Maximum Number of Registered Devices"] = 4,
	},
}
]], { seed = "13905170", speed = 10 })
local app2 = c:app("app2", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2", "ccm3" }, extended = true, wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, extended = true, wait = false })

app2:open("CTIP_6001", { auto_accept = true })
app2:open("CTIRP_5000", { media = "dynamic" })
c:term("ccm1:ctimanager")
c:start("ccm1:ctimanager", { no_wait = true })
advance "2ms"
c:slow("ccm2:callmanager", "ccm1:ctimanager", "20ms")
c:kill("app:app3")
c:start("app:app3", { no_wait = true })
advance "2ms"
advance "10ms"
c:kill("ccm2:callmanager")
app2:unregister("CTIP_6001")
app2:close("SEP000000000001")
app3:close("SEP000000000001")
advance "1ms"
c:administer("change line CTIP_6001 1 --allowcticontrolflag f")
app2:open("CTIP_6001")
app3:open("CTIP_6001", { media = "dynamic" })
c:start("ccm2:callmanager", { no_wait = true })
advance "2ms"
advance "1ms"
c:rest({ prove = true })
