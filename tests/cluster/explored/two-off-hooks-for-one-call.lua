-- Two off hooks that a WAN failure delayed meet the same ringing call. The phone must dial afterward.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { { "ccm1", webdialer = true }, "ccm3" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	sites = {
		site2 = { pools = { { "p2" } }, apps = { "app2" }, },
	},
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000081", pool = "p1", dn = "1081" },
	},
	ports = {
		{ "CTIP_6002", pool = "p1", dn = "6002" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6002" } },
		desk = { password = "secret",
			devices = { "SEP000000000081" } },
		WDSysUser = { application = true, password = "00000000000000000000000000000000",
			groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" },
			devices = {} },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "15854097", speed = 1 })
local app3 = c:app("app3", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm3" }, extended = true, wait = false })

app3:open("CTIP_6002", { media = "none" })
c:flap_wan("site2", "56624ms", "62528ms", "4")
c:phone("SEP000000000001"):call("777")
c:phone("SEP000000000001"):hangup()
advance "10ms"
c:app("ccm1:webdialer"):make_call("desk", "secret", "1001")
advance "10ms"
c:phone("SEP000000000001"):call("1081")
c:rest({ prove = true })
