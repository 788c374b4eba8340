-- The ACK to a trunk is lost, and its CallManager is killed before it can repeat it. The trunk ends the
-- call 32 s later, which does not violate CAL-02 for the other party.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm3", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002", cfna = "6501" },
		{ "SEP000000000003", pool = "p1", dn = "1003", cfa = "2002" },
		{ "SEP000000000004", pool = "p2", dn = "1004", enbloc = true },
		{ "SEP000000002001", pool = "p2", dn = "2001", digest_user = "2001", digest_password = "secret" },
		{ "SEP000000002002", pool = "p2", dn = "2002", digest_user = "2002", digest_password = "secret" },
	},
	ports = {
		{ "CTIP_6001", pool = "p2", lines = { { dn = "6001", cfna = "1501" }, { dn = "6501" } } },
	},
	sip_trunks = { { "trunk1", destinations = { "127.c.0.91:5060" }, pool = "p1", transport = "udp", all_nodes = true, ping = true }, { "trunk2", destinations = { "127.c.0.92:5060" }, pool = "p1", transport = "udp", all_nodes = true }, }, route_groups = { { "out", trunks = { "trunk1", "trunk2" } } }, route_lists = { { "list", route_groups = { "out" }, group = "g1" } }, route_patterns = { { "4XXX", route_list = "list" } },
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "SEP000000000003", "CTIP_6001" } },
	},
}
]], { seed = "7618471", speed = 4 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3" }, extended = true, wait = false })

advance "1010ms"
app1:open("CTIP_6001", { media = "none", auto_accept = true })
advance "1447us"
c:start_outside("SEP000000002001", { respond = "answer", nodes = "ccm1,ccm2,ccm3" })
advance "50ms"
c:start_outside("SEP000000002002", { respond = "answer", nodes = "ccm1,ccm2,ccm3" })
advance "25930us"
c:start_outside("trunk1", { transport = "tcp", respond = "486" })
advance "517ms"
c:start_outside("trunk2", { respond = "answer" })
advance "1s"
c:noise({ lost = "14", duplicated = "0", late = "15", delay = "32ms" })
advance "29381us"
c:phone("SEP000000000004"):call("4000")
advance "19ms"
c:phone("trunk2"):hangup()
advance "1ms"
c:phone("trunk2"):call("6001")
advance "77130us"
app1:dtmf("CTIP_6001", "1001")
advance "52ms"
c:phone("SEP000000000001"):answer()
advance "27ms"
c:phone("SEP000000000001"):call("1003")
c:phone("trunk1"):call("4000")
advance "1590ms"
c:kill("ccm1:callmanager")
advance "11020ms"
c:start("ccm1:callmanager", { no_wait = true })
advance "2ms"
advance "83264656us"
c:phone("trunk2"):hangup()
advance "1045us"
c:phone("trunk2"):call("6001")
advance "36031416us"
c:phone("SEP000000002002"):hangup()
advance "36309us"
c:phone("SEP000000002002"):call("1003")
advance "1703719us"
c:phone("SEP000000002001"):call("1001")
advance "121542us"
c:phone("SEP000000002002"):call("1002")
advance "461770us"
c:phone("SEP000000002002"):hangup()
advance "38365us"
c:phone("SEP000000002002"):call("1002")
advance "4882948us"
c:phone("trunk1"):unplug()
advance "35782798us"
c:phone("trunk1"):plug()
advance "1753587us"
c:phone("trunk1"):call("1003")
advance "24333577us"
c:lock_database()
advance "29106189us"
c:phone("SEP000000000003"):call("4000")
advance "3711049us"
c:phone("SEP000000002001"):call("4000")
advance "1584922us"
c:kill("ccm3:callmanager")
advance "145671585us"
c:rest({ prove = true })
