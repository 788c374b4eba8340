-- A trunk's peer dies after an INVITE without SDP, and the call is then answered. There is no audio,
-- and the call ends when the missing ACK times out (CAL-01).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2", "ccm1", "ccm3" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000002001", pool = "p2", dn = "2001", digest_user = "2001", digest_password = "secret", cfna = "4000" },
	},
	sip_trunks = { { "trunk1", destinations = { "127.c.0.91:5060" }, pool = "p2" }, { "trunk2", destinations = { "127.c.0.92:5060" }, pool = "p2" } },
	route_groups = { { "out", trunks = { "trunk1", "trunk2" } } },
	route_lists = { { "list", route_groups = { "out" }, group = "g1" } },
	route_patterns = { { "4XXX", route_list = "list" } },
}
]], { seed = "12520864" })

c:start_outside("SEP000000002001", { nodes = "ccm1,ccm2,ccm3" })
c:start_outside("trunk1", { offer = "delayed", respond = "503" })
c:start_outside("trunk2", { offer = "delayed", respond = "answer" })
c:crash_at("phones", "SipInvite", { nth = "1", moment = "before_sent" })
advance "1ms"
c:phone("trunk1"):call("2001")
advance "1ms"
c:rest()
