-- An application closes a line and its device while the line is being reopened. Both requests must
-- get a response.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6002", pool = "p1", dn = "6002" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6002" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "362", speed = 10 })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1" }, key = "user1", wait = false })

app2:open("CTIP_6002", { media = "watch", auto_accept = true })
advance "10ms"
c:kill("ccm1:ctimanager")
advance "8700ms"
c:start("ccm1:ctimanager", { no_wait = true })
advance "2ms"
c:slow("app:app2", "ccm1:ctimanager", "160ms")
advance "1300ms"
c:freeze("ccm1:callmanager")
advance "1ms"
app2:close("CTIP_6002")
app2:lineclose("CTIP_6002", "6002")
advance "500ms"
c:rest({ prove = true })
