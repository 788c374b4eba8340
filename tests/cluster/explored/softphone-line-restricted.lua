-- The softphone's line is restricted while its CTIManager is down. It must forget the calls of the
-- line that it cannot open again (APP-08).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm3" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", lines = { { dn = "1001" } } },
		{ "SEP000000000081", pool = "p1", dn = "1081" },
	},
	users = {
		desk = { password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000081" } },
	},
	apps = {
		desk = { kind = "softphone", ctimanagers = { "ccm3" }, config = { phone = "SEP000000000081" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]], { seed = "4944", speed = 1 })

c:phone("SEP000000000001"):call("1081")
advance "10ms"
c:administer("change line SEP000000000081 1 --allowcticontrolflag f")
c:kill("ccm3:ctimanager")
advance "10s"
c:rest({ prove = true })
