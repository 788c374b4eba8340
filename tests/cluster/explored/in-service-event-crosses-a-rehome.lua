-- A port is still at a node that has left its group. It rehomes while a second application's
-- DeviceInService for that node is on its way.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm3", "ccm4", "ccm1" },
		g2 = { "ccm1", "ccm2", "ccm4" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001" }, { dn = "1501" } } },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
		{ "CTIP_6801", pool = "p1", dn = "6801" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", lines = { { dn = "5000" } } },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "CTIP_6001", "CTIRP_5000" } },
		desk = { password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6801" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Maximum Outstanding Opens Per CallManager"] = 2,
	},
	apps = {
		desk = { kind = "softphone", ctimanagers = { "ccm1", "ccm2" }, config = { device = "CTIP_6801" } },
	},
}
]], { seed = "21", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2", "ccm3" }, extended = true, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm2", "ccm3" }, wait = false })

advance "10ms"
app1:open("SEP000000000002")
app1:open("CTIP_6001", { media = "dynamic" })
advance "100ms"
app1:open("CTIRP_5000")
advance "10ms"
app1:devices()
advance "630ms"
app2:open("SEP000000000002")
app2:open("CTIP_6001", { media = "watch" })
advance "1s"
app2:open("CTIRP_5000", { media = "watch" })
c:dissociate("desk", "CTIP_6801")
advance "2s"
c:associate("desk", "CTIP_6801")
advance "1ms"
c:app("desk"):answer()
c:set_pool("p2", "g1")
advance "410ms"
app1:pickup("SEP000000000002", "7900")
advance "100ms"
c:phone("SEP000000000001"):call("6801")
advance "4600ms"
app1:answer("CTIP_6801")
advance "1ms"
app1:lineopen("CTIP_6801", "6801")
app1:hold("CTIP_6801")
c:kill("ccm3:callmanager")
advance "3400ms"
c:phone("SEP000000000002"):call("5000")
advance "10ms"
app2:answer("CTIRP_5000")
advance "500ms"
app2:register("CTIP_6001")
c:phone("SEP000000000001"):call("6801")
advance "100ms"
c:phone("SEP000000000001"):dial("1")
c:phone("SEP000000000001"):hangup()
advance "6s"
c:phone("SEP000000000002"):call("6801")
advance "3400ms"
c:start("ccm3:callmanager", { no_wait = true })
advance "2ms"
advance "328us"
c:set_group("g1", "ccm3,ccm2,ccm1")
advance "1ms"
c:kill("ccm3:callmanager")
advance "4300ms"
c:phone("SEP000000000001"):call("1002", { line = "2" })
advance "1ms"
c:set_device("SEP000000000002", { pool = "p2" })
advance "40ms"
c:kill("ccm1:ctimanager")
advance "242us"
app2:open("CTIP_6001", { auto_accept = true })
advance "240us"
app1:lineopen("CTIP_6001", "6001")
c:start("ccm3:callmanager", { no_wait = true })
advance "2ms"
c:rest({ prove = true })
