-- A port is reopened with a call on its first line, and its second line is refused. The application
-- has not heard of the call, so it must not get the events of its end.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
	},
	ports = {
		{ "CTIP_6001", pool = "p2", lines = { { dn = "6001" }, { dn = "6501" } } },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "14261400", speed = 10 })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, wait = false })

app2:open("CTIP_6001", { auto_accept = true })
advance "10ms"
c:phone("SEP000000000001"):call("6001")
c:administer("change line CTIP_6001 2 --allowcticontrolflag f")
c:drop_link("ccm2:callmanager", "ccm1:ctimanager", { one_way = true })
advance "10ms"
c:rest({ prove = true })
