-- A restarted auto attendant finds a call on its port, and has no route point to send it to. It
-- must free the port.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000002", pool = "p1", dn = "1002" },
	},
	ports = {
		{ "CTIP_6001", pool = "p1", lines = { { dn = "6001" } } },
		{ "CTIP_6801", pool = "p1", dn = "6801" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000002", "CTIP_6001" } },
		desk = { password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6801" } },
	},
	apps = {
		desk = { kind = "autoattendant", ctimanagers = { "ccm1" }, config = { route_point = "CTIRP_5800", ports = { "CTIP_6801" }, menus = { welcome = { say = "Whom?", keys = { ["1"] = "1002" }, dial = { "1XXX", "6XXX" } } } } },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "15145631", speed = 1 })
local app3 = c:app("app3", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm1" }, key = "user1", wait = false })

app3:open("CTIP_6001", { media = "dynamic", auto_accept = true })
c:at("ccm1:callmanager", "CcLineCloseRes", "freeze ccm1:callmanager", { nth = "1", moment = "before_handled" })
advance "10ms"
c:phone("SEP000000000002"):call("6801")
advance "10ms"
c:reset("CTIP_6001")
c:kill("app:desk")
advance "3s"
c:drop_link("ccm1:callmanager", "phones")
advance "2s"
c:rest({ prove = true })
