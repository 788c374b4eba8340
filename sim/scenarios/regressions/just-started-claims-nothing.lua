-- CMF-17: a CTIManager that had just started took a CallManager that it had not met yet for lost, and had a port that was registered
-- there registered at the next one, too.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm2", "ccm3", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1001" },
	},
	ports = {
		{ "CTIP_6001", pool = "p2", lines = { { dn = "6001" } } },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
}
]], { seed = "308795", speed = 4 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1" }, key = "user1", wait = false })
local app3 = c:app("app3", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm2", "ccm3" }, wait = false })

app1:open("CTIP_6001", { media = "watch", auto_accept = true })
app3:open("CTIP_6001", { media = "none" })
advance "1s"
c:term("ccm3:ctimanager")
c:term("ccm2:ctimanager")
c:rest()
