-- A caller is answered on a stream that never starts, and the queue's CallManager becomes
-- unreachable. When the console gives up on the stream, it must also remove the caller (APP-08).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	dial_rules = { plan = { "1... 0", "5... 0", "6... 0", "77. 2" } },
	phones = {
		{ "SEP000000000003", pool = "p2", dn = "1003", sip = true, dial_rules = "plan" },
	},
	route_points = {
		{ "CTIRP_5800", pool = "p1", dn = "5800" },
	},
	users = {
		desk = { password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5800" } },
	},
	apps = {
		desk = { kind = "attendant", ctimanagers = { "ccm2", "ccm1" }, config = { phone = "SEP000000000081", queue = "CTIRP_5800", greeting = "Please wait." } },
	},
}
]], { seed = "12291126", speed = 4 })

advance "10ms"
c:cut("ccm2:callmanager", "ccm1:callmanager", { one_way = true })
c:kill("ccm1:ctimanager")
c:phone("SEP000000000003"):call("5800")
advance "10ms"
c:kill("ccm2:ctimanager")
c:rest()
