-- CTF-07: a close ends the call, although two freezes and a CTIManager's failure come in between.
-- The turn that the second freeze interrupts keeps the time of the first thaw.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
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
			devices = { "SEP000000000001", "CTIP_6001", "CTIRP_5000" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "8003738", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2" }, extended = true, wait = false })

app1:open("CTIP_6001", { media = "static", auto_accept = true })
app1:open("CTIRP_5000")
c:kill("ccm1:callmanager")
c:start("ccm1:callmanager", { no_wait = true })
advance "1s"
c:phone("SEP000000000001"):call("5000")
advance "10ms"
app1:answer("CTIRP_5000")
c:at("ccm1:callmanager", "CcLineCloseReq", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
app2:open("CTIRP_5000", { media = "dynamic" })
advance "10ms"
c:kill("app:app1")
advance "1ms"
c:term("ccm2:ctimanager")
c:at("ccm1:callmanager", "DaUnregisterReq", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
advance "1ms"
c:thaw("ccm1:callmanager", { batch = true })
advance "1ms"
c:rest({ prove = true })
