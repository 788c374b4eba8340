-- A line is opened again without auto-accept while a CTIManager without power still has it open.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm3", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Node Boot Time"] = 0,
		["Replication Catch-Up Time"] = 0,
	},
}
]], { seed = "16053031", speed = 20 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm3" }, wait = false })

app1:open("CTIRP_5000", { media = "none", auto_accept = true })
advance "10ms"
c:power_off("ccm1")
advance "1s"
c:restart("app:app1", { no_wait = true })
app1:open("CTIRP_5000", { media = "none" })
c:rest({ prove = true })
