-- An application opens a port while its previous CTIDeviceLineMgr ends, and disconnects at once.
-- The port must not stay open for it.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6002", pool = "p2", dn = "6002" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6002" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "3127", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1" }, extended = true, key = "user1", wait = false })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1" }, extended = true, key = "user1", wait = false })

c:at("ccm1:ctimanager", "DeviceClose", "freeze ccm1:ctimanager", { nth = "1", moment = "before_handled" })
advance "1s"
app1:open("CTIP_6002", { media = "dynamic" })
advance "10ms"
app1:close("CTIP_6002")
advance "1ms"
app2:open("CTIP_6002", { media = "dynamic" })
advance "6s"
c:at("ccm1:ctimanager", "DeviceClose", "freeze ccm1:ctimanager", { nth = "1", moment = "before_handled" })
advance "1ms"
c:thaw("ccm1:ctimanager", { batch = true })
advance "5s"
c:thaw("ccm1:ctimanager", { batch = true })
c:rest({ prove = true })
