-- MED-03: a login with a wrong password is refused after a second login has succeeded. The test application took its
-- provider for closed, opened another one, and lost track of the first.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIRP_5000" } },
	},
}
]], { seed = "12225460", speed = 10,
	-- The race needs a service that is back at once.
	parameters = { ["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0 } })
local app1 = c:app("app1", { user = "user2", heartbeat = "30s", ctimanagers = { "ccm3", "ccm1" }, wait = false })

c:kill("ccm1:ctimanager")
c:kill("ccm3:ctimanager")
app1:provider_close()
app1:provider_open({ password = "guess" })
advance "1ms"
c:start("ccm1:ctimanager", { no_wait = true })
app1:provider_open()
app1:open("CTIRP_5000", { auto_accept = true })
advance "5s"
app1:provider_open()
c:rest({ prove = true })
