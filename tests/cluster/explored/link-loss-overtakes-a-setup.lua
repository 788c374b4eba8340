-- A CallManager notices the loss of a link while a call from that node is on its way to a line. The
-- new leg must end, although it was not there to hear of the loss.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm3", "ccm1" },
		g2 = { "ccm1", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", lines = { { dn = "1001" } } },
		{ "SEP000000000002", pool = "p1", lines = { { dn = "1002" } } },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000", cfna = "6001" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "CTIRP_5000" } },
	},
}
]], { seed = "14014009", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm4", "ccm1", "ccm2" }, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2" }, wait = false })

advance "400ms"
app1:lineclose("CTIRP_5000", "5000")
advance "100ms"
app2:answer("CTIRP_5000")
c:phone("SEP000000000001"):call("5000")
app2:close("CTIRP_5000")
app2:autoaccept("CTIRP_5000", "on")
c:kill("ccm3:callmanager")
c:phone("SEP000000000001"):call("6001")
app2:open("CTIP_6001", { auto_accept = true })
c:at("ccm1:callmanager", "CcLineCloseRes", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
app2:close("CTIP_6001")
advance "5200ms"
app2:filter("both")
advance "1ms"
app1:answer("SEP000000000002")
app1:auto("redirect:1002")
app1:open("CTIRP_5000", { media = "dynamic" })
c:at("ccm1:callmanager", "DaUnregisterReq", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
c:start("ccm3:callmanager")
advance "10ms"
c:phone("SEP000000000002"):call("5000")
advance "2900ms"
c:thaw("ccm1:callmanager", { batch = true })
advance "5s"
c:thaw("ccm1:callmanager", { batch = true })
c:rest({ prove = true })
