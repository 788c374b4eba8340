-- CMF-14: a SIP phone starts a second call before its answer to the first is acknowledged. It has no
-- stream when it then loses its CallManager, so no call is preserved.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2" },
		g3 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2", p3 = "g3" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1001", sip = true, model = 7971, dial_rules = "plan" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "CTIP_6001" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "16086058", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm1", "ccm2" }, wait = false })

app1:open("SEP000000000002")
c:at("ccm2:callmanager", "CcDigitsInd", "freeze ccm2:callmanager", { nth = "1", moment = "before_handled" })
app1:open("CTIP_6001", { auto_accept = true })
advance "10ms"
app1:call("CTIP_6001", "1001")
app1:complete("SEP000000000001")
advance "1ms"
app1:accept("SEP000000000002")
c:phone("SEP000000000002"):answer()
app1:call("SEP000000000002", "1004")
advance "3s"
c:drop_link("ccm2:callmanager", "phones")
advance "2s"
c:rest({ prove = true })
