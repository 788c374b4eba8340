-- A connection to a CTIManager comes up just after the application has given up on it. It must
-- not be taken for the next connection.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm4" },
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "13102221", speed = 10 })
local app1 = c:app("app1", { user = "user2", heartbeat = "5s", ctimanagers = { "ccm4", "ccm1" }, key = "user2", wait = false })

advance "1s"
c:slow("ccm1:ctimanager", "app:app1", "640ms")
c:cut("app:app1", "ccm4:ctimanager", { one_way = true })
advance "2s"
c:freeze("app:app1")
advance "500ms"
c:thaw("app:app1", { batch = true })
c:rest({ prove = true })
