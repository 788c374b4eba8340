-- Only a stale backup accepts a newly restricted line, and the port must not stay there when that node
-- has caught up.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm1", "ccm2" },
		g2 = { "ccm1", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", lines = { { dn = "6001" } } },
	},
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Replication Catch-Up Time"] = 0,
	},
}
]], { seed = "52003250", speed = 10 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm2", "ccm3" }, wait = false })

c:break_replication("ccm2")
advance "10ms"
app1:open("CTIP_6001", { media = "watch", auto_accept = true })
advance "1ms"
c:administer("change line CTIP_6001 1 --allowcticontrolflag f")
c:reset("CTIP_6001")
advance "10ms"
c:rest({ prove = true })
