-- A port restarts while the database writes a lamp for it, and the CallManagers must still learn of the lamp.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000006", pool = "p2", dn = "1006" },
	},
	ports = {
		{ "CTIP_6002", pool = "p2", dn = "1001" },
	},
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000006", "CTIP_6002" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "63002250", speed = 10 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm1", "ccm2" }, extended = true, wait = false })

app1:open("CTIP_6002", { media = "dynamic", auto_accept = true })
advance "10ms"
c:at("ccm2:callmanager", "CcLineCloseRes", "freeze ccm2:callmanager", { nth = "1", moment = "before_handled" })
c:reset("CTIP_6002", { restart = true })
app1:mwi_on("CTIP_6002", "1006")
advance "1ms"
c:thaw("ccm2:callmanager", { batch = true })
c:rest({ prove = true })
