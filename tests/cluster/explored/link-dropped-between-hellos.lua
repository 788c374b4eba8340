-- A link is dropped between two hellos. It must not come into service without its line.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2", "ccm1" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
	},
}
]], { seed = "16032308", speed = 20 })

c:kill("ccm2:callmanager")
c:start("ccm2:callmanager", { no_wait = true })
advance "2ms"
c:freeze("phones")
advance "5s"
c:at("ccm1:callmanager", "StationRegister", "freeze phones")
c:thaw("phones", { batch = true })
advance "1ms"
c:drop_link("ccm2:callmanager", "phones")
c:rest({ prove = true })
