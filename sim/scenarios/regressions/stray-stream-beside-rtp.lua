-- The peer of an earlier, preserved call still sends to a phone that now talks to an outside phone.
-- When that stream ends, the phone must not take the outside phone for gone (CAL-02).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000002", pool = "p2", lines = { { dn = "1002", cfb = "2002" } } },
		{ "SEP000000002001", pool = "p2", dn = "2001", digest_user = "2001", digest_password = "secret" },
		{ "SEP000000002002", pool = "p2", dn = "2002", digest_user = "2002", digest_password = "secret" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "CTIRP_5000" } },
	},
}
]], { seed = "12512103", speed = 4,
	-- The race needs a service that is back at once.
	parameters = { ["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0 } })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm1", "ccm2" }, key = "user1", wait = false })

app1:open("CTIRP_5000")
app1:auto("answer")
c:start_outside("SEP000000002001", { respond = "answer", nodes = "ccm1,ccm2,ccm3" })
c:start_outside("SEP000000002002", { respond = "answer", nodes = "ccm1,ccm2,ccm3" })
advance "1ms"
c:phone("SEP000000000002"):call("1002")
advance "10ms"
c:phone("SEP000000002002"):blind_transfer("5000")
advance "10ms"
c:kill("ccm3:callmanager")
c:start("ccm3:callmanager", { no_wait = true })
c:phone("SEP000000000002"):hangup()
advance "10ms"
c:phone("SEP000000002001"):call("1002")
advance "10ms"
c:phone("SEP000000000002"):answer()
advance "2s"
c:kill("ccm3:callmanager")
advance "500ms"
c:rest()
