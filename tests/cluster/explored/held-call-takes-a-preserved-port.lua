-- A call that is on hold at once takes over the media port of a preserved call. The application must
-- stop sending to the party of the preserved call.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { { "ccm1", webdialer = true }, "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm3", "ccm4" },
		g2 = { "ccm4", "ccm1", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000002", pool = "p1", dn = "1002" },
		{ "SEP000000000003", pool = "p2", dn = "1003", cfb = "6001" },
		{ "SEP000000000081", pool = "p1", dn = "1081" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000003", "CTIP_6001" } },
		desk = { password = "secret",
			devices = { "SEP000000000081" } },
		WDSysUser = { application = true, password = "00000000000000000000000000000000",
			groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" },
			devices = {} },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Station Registration Rate"] = 0,
	},
}
]], { seed = "14405349", speed = 1 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm3", "ccm4" }, extended = true, key = "user2", wait = false })

app1:open("SEP000000000003")
app1:auto("answer")
app1:open("CTIP_6001", { auto_accept = true })
advance "10ms"
c:app("ccm1:webdialer"):make_call("desk", "secret", "1003")
c:app("ccm1:webdialer"):make_call("desk", "secret", "1003")
c:app("ccm1:webdialer"):make_call("desk", "secret", "1003")
advance "10ms"
c:kill("ccm3:callmanager")
app1:call("SEP000000000003", "1002")
advance "1ms"
c:phone("SEP000000000002"):answer()
advance "1ms"
c:phone("SEP000000000002"):conference("1002")
advance "1ms"
app1:transfer("SEP000000000003", "6001")
advance "10ms"
c:rest({ prove = true })
