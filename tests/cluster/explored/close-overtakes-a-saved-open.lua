-- An application registers and closes a port that is leaving its CallManager. The port must not be
-- registered there again.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2", "ccm1" },
		g2 = { "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000003", pool = "p1", dn = "1003" },
	},
	ports = {
		{ "CTIP_6001", pool = "p2", dn = "6001" },
	},
	users = {
		user2 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000003", "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Station Registration Rate"] = 0,
	},
}
]], { seed = "19971", speed = 20 })
local app1 = c:app("app1", { user = "user2", heartbeat = "30s", ctimanagers = { "ccm2", "ccm1" }, extended = true, wait = false })

c:kill("ccm2:callmanager")
app1:answer("SEP000000000003")
app1:open("CTIP_6001")
c:slow("ccm1:callmanager", "ccm2:ctimanager", "160ms")
app1:register("SEP000000000003", { media = "none" })
app1:lineclose("SEP000000000003", "1003")
app1:lineclose("SEP000000000003", "1003")
advance "500ms"
c:at("ccm1:callmanager", "DaUnregisterRes", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
c:start("ccm2:callmanager", { no_wait = true })
advance "10ms"
app1:register("CTIP_6001")
app1:close("CTIP_6001")
advance "500ms"
c:rest({ prove = true })
