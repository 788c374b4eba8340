-- A phone is given another group while its open is on the way to a member that then fails. The
-- CTIManager must not keep waiting for the response.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm1", "ccm3", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000002", pool = "p1", dn = "1001" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002" } },
	},
	parameters = {
		["Station Standby KeepAlive Interval"] = 1,
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Station Registration Rate"] = 0,
		["Station Failed Node Avoid Time"] = 0,
		["Replication Catch-Up Time"] = 0,
	},
}
]], { seed = "13102846", speed = 4 })
local app3 = c:app("app3", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1" }, key = "user1", wait = false })

app3:open("SEP000000000002")
c:slow("ccm1:ctimanager", "ccm1:callmanager", "320ms")
c:freeze("ccm1:callmanager")
advance "3s"
c:drop_link("ccm1:callmanager", "phones")
advance "2s"
c:thaw("ccm1:callmanager", { batch = true })
advance "1s"
c:set_group("g1", "ccm3,ccm2")
advance "100ms"
c:kill("ccm1:callmanager")
c:rest({ prove = true })
