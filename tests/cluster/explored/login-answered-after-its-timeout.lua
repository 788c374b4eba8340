-- The response to a login is still queued when its timer expires.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	users = {
		user2 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "16048271", speed = 10 })
local app1 = c:app("app1", { user = "user2", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, key = "user2", wait = false })

advance "1ms"
c:lock_database()
c:kill("ccm1:ctimanager")
c:at("app:app1", "Response", "freeze app:app1", { nth = "1" })
advance "5s"
c:thaw("app:app1", { batch = true })
c:rest({ prove = true })
