-- A CallManager freezes as a watching application begins a call on a port. At the thaw, the port
-- loses its registration first, and refuses the call.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6001", pool = "p2", dn = "6001" },
	},
	users = {
		user2 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "76068246", speed = 20 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, key = "user2", wait = false })
local app2 = c:app("app2", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm2", "ccm1" }, extended = true, wait = false })

app1:open("CTIP_6001", { media = "dynamic" })
app2:open("CTIP_6001", { media = "watch" })
advance "10ms"
app2:call("CTIP_6001", "3000")
c:at("ccm2:callmanager", "CcCallInd", "freeze ccm2:callmanager", { nth = "1" })
advance "5s"
c:thaw("ccm2:callmanager", { batch = true })
c:rest()
