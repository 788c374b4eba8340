-- A port gets old settings from a stale CTIManager, which fails before it has caught up. The next open must correct them.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1", "ccm2" },
		g2 = { "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6802", pool = "p1", dn = "6802" },
	},
	users = {
		desk = { password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6802" } },
	},
	apps = {
		desk = { kind = "autoattendant", ctimanagers = { "ccm2" }, config = { route_point = "CTIRP_5800", ports = { "CTIP_6802" }, menus = { welcome = { say = "Whom?", keys = { ["1"] = "1002" }, dial = { "1XXX", "6XXX" } } } } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Replication Catch-Up Time"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Node Boot Time"] = 0,
	},
}
]], { seed = "58022838", speed = 10 })

c:break_replication("ccm2")
c:set_line("CTIP_6802", { cfa = "off", cfb = "777", cfna = "off", cfof = "777", ring = "51", max_calls = "4", busy_trigger = "2" })
c:power_off("ccm1")
c:start("ccm1", { no_wait = true })
advance "2ms"
advance "10ms"
c:kill("ccm2:ctimanager")
c:rest({ prove = true })
