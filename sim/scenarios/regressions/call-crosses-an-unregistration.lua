-- An application starts a call and unregisters the port at once. It must not be left with the handle
-- of a call that it gets no events of (CAL-01).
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
		{ "CTIP_6002", pool = "p2", dn = "6002" },
	},
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6002" } },
	},
}
]], { races = true, seed = "12415801", speed = 10,
	-- The race needs a service that is back at once.
	parameters = { ["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0 } })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1" }, extended = true, wait = false })

app1:open("CTIP_6002", { media = "static" })
advance "10ms"
c:cut("app:app1", "ccm1:ctimanager")
app1:call("CTIP_6002")
advance "1ms"
c:heal("app:app1", "ccm1:ctimanager")
app1:unregister("CTIP_6002")
advance "10ms"
c:restart("ccm1:ctimanager", { no_wait = true })
c:rest()
