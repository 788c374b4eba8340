-- A port is reset during a call, and its CTIManager fails. The reset must be carried out when the
-- port is reopened.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm4" },
	groups = {
		g1 = { "ccm4" },
		g2 = { "ccm4" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000003", pool = "p2", dn = "1001" },
	},
	ports = {
		{ "CTIP_6801", pool = "p1", dn = "6801" },
	},
	route_points = {
		{ "CTIRP_5800", pool = "p1", dn = "5800" },
	},
	users = {
		desk = { password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5800", "CTIP_6801" } },
	},
	apps = {
		desk = { kind = "autoattendant", ctimanagers = { "ccm1", "ccm4" }, config = { route_point = "CTIRP_5800", ports = { "CTIP_6801" }, menus = { welcome = { say = "Whom?", keys = { ["1"] = "1002" }, dial = { "1XXX", "6XXX" } } } } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "6303", speed = 4 })

advance "10ms"
c:phone("SEP000000000003"):call("5800")
advance "10ms"
c:crash_at("ccm1:ctimanager", "CtiDeviceCloseDeviceReq", { nth = "1", moment = "after_sent" })
c:reset("CTIP_6801", { restart = true })
c:term("app:desk")
advance "1ms"
c:rest({ prove = true })
