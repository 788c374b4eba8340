-- A port is still at a node that has left its group. A registration crosses its rehome, and
-- recreates it there for a moment.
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
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001" } } },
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
		["Replication Catch-Up Time"] = 0,
		["Maximum Outstanding Opens Per CallManager"] = 2,
	},
	apps = {
		desk = { kind = "softphone", ctimanagers = { "ccm1", "ccm2" }, config = { device = "CTIP_6801" } },
	},
}
]], { seed = "5", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2", "ccm3" }, extended = true, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm2", "ccm3" }, wait = false })

app1:open("CTIP_6001", { media = "dynamic" })
app1:devices()
app2:filter("keys")
app2:open("SEP000000000002")
app2:open("CTIP_6001", { media = "watch" })
app2:open("CTIRP_5000", { media = "watch" })
advance "1s"
app1:lineopen("CTIP_6801", "6801")
app1:hold("CTIP_6801")
c:kill("ccm3:callmanager")
c:phone("SEP000000000002"):call("5000")
app2:answer("CTIRP_5000")
app2:open("CTIRP_5000", { media = "dynamic" })
app2:register("CTIRP_5000", { media = "static" })
app2:unregister("CTIP_6001")
app2:register("CTIP_6001")
c:phone("SEP000000000001"):call("6801")
c:phone("SEP000000000001"):dial("1")
c:phone("SEP000000000001"):hangup()
c:phone("SEP000000000002"):call("6801")
c:phone("SEP000000000002"):dial("1")
advance "1ms"
c:start("ccm3:callmanager", { no_wait = true })
advance "2ms"
advance "328us"
c:set_group("g1", "ccm3,ccm2,ccm1")
advance "1ms"
app2:call("CTIP_6801", "1001")
c:kill("ccm3:callmanager")
c:phone("SEP000000000001"):hangup()
advance "4s"
c:set_device("SEP000000000002", { pool = "p2" })
advance "1ms"
c:kill("ccm1:ctimanager")
advance "242us"
app2:open("CTIP_6001", { auto_accept = true })
advance "240us"
app1:lineopen("CTIP_6001", "6001")
advance "427us"
c:start("ccm3:callmanager", { no_wait = true })
advance "2ms"
advance "7ms"
app1:register("CTIP_6001", { media = "static" })
advance "1ms"
c:rest({ prove = true })
