-- Two ports of the auto attendant are all that is left of a preserved conference. Nobody can hang
-- up, so the application must end its media (CAL-04).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002" },
	},
	ports = {
		{ "CTIP_6801", pool = "p1", dn = "6801" },
		{ "CTIP_6802", pool = "p1", dn = "6802" },
	},
	users = {
		desk = { password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6801", "CTIP_6802" } },
	},
	apps = {
		desk = { kind = "autoattendant", ctimanagers = { "ccm2" }, config = { route_point = "CTIRP_5800", ports = { "CTIP_6801", "CTIP_6802" }, menus = { welcome = { say = "Whom?", keys = { ["1"] = "1002" }, dial = { "1XXX", "6XXX" } } } } },
	},
}
]], { seed = "12501405", speed = 10 })

c:phone("SEP000000000001"):call("1002")
advance "10ms"
c:phone("SEP000000000002"):answer()
advance "1ms"
c:phone("SEP000000000002"):conference("6801")
advance "10ms"
c:phone("SEP000000000002"):conference()
c:phone("SEP000000000001"):transfer("6802")
c:phone("SEP000000000001"):transfer()
advance "10ms"
c:kill("ccm2:callmanager")
c:kill("ccm2:ctimanager")
c:rest()
