-- The node of a port that has answered a shared line is lost just after the caller has taken the call,
-- while another device of the line forwards it.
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
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001", cfna = "6001" },
		{ "SEP000000000004", pool = "p1", dn = "1004" },
	},
	ports = {
		{ "CTIP_6002", pool = "p2", dn = "1001" },
	},
	users = {
		user2 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000004", "CTIP_6002" } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "16004067", speed = 10 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm2" }, wait = false })

app1:open("SEP000000000004")
app1:open("CTIP_6002")
c:at("ccm1:callmanager", "CcTakeInd", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
advance "10ms"
c:phone("SEP000000000004"):call("1001")
advance "10ms"
app1:answer("CTIP_6002")
advance "500ms"
app1:drop("SEP000000000004")
advance "1s"
c:at("ccm1:callmanager", "CtiLineCallDisconnectReq", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
c:thaw("ccm1:callmanager", { batch = true })
advance "3s"
c:drop_link("ccm1:callmanager", "phones")
advance "2s"
c:thaw("ccm1:callmanager", { batch = true })
c:rest({ prove = true })
