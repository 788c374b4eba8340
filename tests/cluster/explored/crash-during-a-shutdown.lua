-- A CallManager reaches its crash point while it shuts down. The checker must learn that it has
-- ended.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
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
]], { seed = "14911999", speed = 20 })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2", "ccm1" }, wait = false })

app2:open("CTIP_6001", { media = "dynamic", auto_accept = true })
c:crash_at("ccm1:callmanager", "CtiDeviceCloseDeviceReq", { nth = "2", moment = "after_handled" })
advance "10ms"
app2:close("CTIP_6001")
advance "715us"
c:term("ccm1:callmanager")
c:rest({ prove = true })
