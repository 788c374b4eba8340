-- A port that a stale CTIManager opened loses its removed line when that node catches up.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm3", "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6001", pool = "p2", lines = { { dn = "6001" }, { dn = "6501" } } },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Replication Catch-Up Time"] = 0,
	},
}
]], { seed = "15806437", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2", "ccm3" }, key = "user1", wait = false })

c:break_replication("ccm2")
c:administer("remove line CTIP_6001 2")
c:freeze("ccm1:ctimanager")
c:kill("ccm3:callmanager")
c:start("ccm3:callmanager", { no_wait = true })
advance "2ms"
app1:open("CTIP_6001", { media = "dynamic" })
advance "20s"
c:rest({ prove = true })
