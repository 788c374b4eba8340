-- A restarted CTIManager reuses the number of an answered request, for one whose route point then
-- goes (CMF-04).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm3", "ccm4" },
		g2 = { "ccm4" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIRP_5000" } },
		em1 = { password = false }, em2 = { password = false },
	},
	numbers = { { "4001" }, { "4002" } },
	device_profiles = {
		{ "dp1", lines = { "4001" }, users = { "em1" } },
		{ "dp2", lines = { "4002", "4001" }, users = { "em2" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "76362177", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2" }, wait = false })

app1:open("SEP000000000001")
advance "10ms"
app1:call("SEP000000000001", "1002")
app1:close("SEP000000000001")
advance "1ms"
c:restart("ccm2:ctimanager", { no_wait = true })
advance "4s"
app1:open("CTIRP_5000")
advance "10ms"
c:at("ccm3:callmanager", "CcLineCloseRes", "freeze ccm3:callmanager")
c:reset("CTIRP_5000")
c:at("ccm3:callmanager", "CcResetInd", "freeze ccm3:callmanager", { nth = "1", moment = "after_handled" })
app1:passthrough("CTIRP_5000", "1002")
app1:forward("CTIRP_5000")
advance "1ms"
c:thaw("ccm3:callmanager", { batch = true })
c:rest({ prove = true })
