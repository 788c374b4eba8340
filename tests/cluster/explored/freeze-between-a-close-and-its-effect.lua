-- A CallManager freezes just after an application has closed a device with a call, and loses its
-- CTIManagers. The close ends the call, not that loss.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm4" },
	groups = {
		g1 = { "ccm4", "ccm1" },
		g2 = { "ccm1", "ccm4" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000002", pool = "p2", lines = { { dn = "1002" } } },
	},
	ports = {
		{ "CTIP_6002", pool = "p2", dn = "6002" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6002", "CTIRP_5000" } },
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6002", "CTIRP_5000" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "15127303", speed = 10 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm4", "ccm1" }, key = "user2", wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm4" }, extended = true, wait = false })

app1:open("CTIP_6002", { media = "dynamic" })
app1:open("CTIRP_5000", { media = "dynamic", auto_accept = true })
advance "10ms"
c:phone("SEP000000000002"):call("5000")
advance "10ms"
c:at("ccm1:callmanager", "DaUnregisterReq", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
app1:answer("CTIRP_5000")
app2:open("CTIRP_5000", { media = "dynamic" })
advance "10ms"
app1:provider_close()
advance "3s"
c:drop_link("ccm1:callmanager", "phones")
advance "2s"
c:thaw("ccm1:callmanager", { batch = true })
c:rest({ prove = true })
