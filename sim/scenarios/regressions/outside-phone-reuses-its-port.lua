-- An outside phone restarts during a call, and uses the same RTP port for its next call. The first
-- call's leg lasts until its session expires, and must not be compared with the new call (CAL-01).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm4" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000004", pool = "p1", dn = "1001" },
		{ "SEP000000002002", pool = "p1", dn = "2002", digest_user = "2002", digest_password = "secret" },
	},
	sip_trunks = { { "trunk1", destinations = { "127.c.0.91:5060" }, pool = "p1" } },
	route_groups = { { "out", trunks = { "trunk1" } } },
	route_lists = { { "list", route_groups = { "out" }, group = "g1" } },
	route_patterns = { { "4XXX" } },
}
]], { seed = "12414545", speed = 10 })

c:start_outside("SEP000000002002", { nodes = "ccm1,ccm2,ccm3,ccm4" })
c:start_outside("trunk1", { codec = "pcmu", respond = "answer" })
advance "10ms"
c:phone("trunk1"):call("2002")
advance "1ms"
c:phone("SEP000000002002"):answer()
advance "1ms"
c:restart("phones", { no_wait = true })
advance "10ms"
c:phone("SEP000000000004"):call("2002")
advance "10ms"
c:phone("SEP000000002002"):answer()
c:rest()
