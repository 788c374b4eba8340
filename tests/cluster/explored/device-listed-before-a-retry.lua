-- An application lists a device while its CTIManager waits to reread the user's devices, and must be told when it loses it.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	ports = {
		{ "CTIP_6001", pool = "p1", dn = "6001" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "59021846", speed = 4 })
local app2 = c:app("app2", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm1" }, wait = false })

c:slow("app:app2", "ccm1:ctimanager", "80ms")
advance "500ms"
app2:devices()
c:associate("user1", "CTIP_6001")
c:lock_database()
advance "1ms"
c:unlock_database()
advance "100ms"
c:dissociate("user1", "CTIP_6001")
c:rest({ prove = true })
