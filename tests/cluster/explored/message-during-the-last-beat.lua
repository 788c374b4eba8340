-- A message arrives just before an application would give up its CTIManager. The next silence must
-- again last two full heartbeat intervals (CTF-05).
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1" },
	sites = { site1 = { nodes = { "ccm1" } } },
	users = { user1 = { password = "secret", groups = { "Standard CTI Enabled" } } },
	parameters = { ["Provider Open Time"] = 0 },
}
]], { seed = "20004771", speed = 1 })
c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1" }, wait = false })

advance "10ms"
c:flap_wan("site1", "55298ms", "4154ms", "6")
advance "391s"
c:rest({ prove = true })
