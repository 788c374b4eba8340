-- A redirected call has no media while the caller has not acknowledged the first offer.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000004", pool = "p2", dn = "1004" },
		{ "SEP000000002001", pool = "p1", dn = "2001", digest_user = "2001", digest_password = "secret" },
		{ "SEP000000002002", pool = "p1", dn = "2002", digest_user = "2002", digest_password = "secret" },
		{ "SEP000000002003", pool = "p1", dn = "2003", digest_user = "2003", digest_password = "secret" },
	},
	sip_trunks = { { "trunk1", destinations = { "127.c.0.91:5060" }, pool = "p2" }, { "trunk2", destinations = { "127.c.0.92:5060" }, pool = "p2", transport = "udp", ping = true }, }, route_groups = { { "out", trunks = { "trunk1", "trunk2" } } }, route_lists = { { "list", route_groups = { "out" }, group = "g1" } }, route_patterns = { { "4XXX" } },
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000004" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "15894042", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm4", "ccm1" }, extended = true, key = "user1", wait = false })

app1:open("SEP000000000004")
c:start_outside("SEP000000002001", { offer = "delayed", nodes = "ccm1,ccm2,ccm3,ccm4" })
c:start_outside("SEP000000002002", { codec = "pcmu", nodes = "ccm1,ccm2,ccm3,ccm4" })
c:start_outside("SEP000000002003", { offer = "delayed", respond = "answer", nodes = "ccm1,ccm2,ccm3,ccm4" })
advance "100ms"
c:start_outside("trunk2", { respond = "503" })
advance "1s"
c:noise({ lost = "19", duplicated = "31", late = "33", delay = "2048ms" })
c:phone("SEP000000002001"):call("1004")
c:phone("SEP000000002001"):hangup()
c:phone("SEP000000002001"):call("2003")
advance "5s"
app1:answer("SEP000000000004")
app1:redirect("SEP000000000004", "1001")
advance "10ms"
c:phone("SEP000000000001"):answer()
c:rest({ prove = true })
