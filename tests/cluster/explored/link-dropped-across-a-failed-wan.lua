-- Both ends see a connection that drop_link breaks, even across a failed WAN link.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2" },
	sites = {
		site1 = { nodes = { }, apps = { "app1" }, },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "15886555", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm2" }, extended = true, key = "user1", wait = false })

c:flap_wan("site1", "8022ms", "12ms", "5")
advance "100ms"
c:drop_link("app:app1", "ccm2:ctimanager")
advance "1ms"
c:rest({ prove = true })
