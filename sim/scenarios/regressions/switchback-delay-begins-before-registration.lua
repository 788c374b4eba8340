-- GWY-03: the delay of a switchback counts from the primary's first answer, even if the gateway is
-- still registering with its backup then.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	gateways = { { "gw1", pool = "p", protocol = "MGCP", switchback = "delayed", switchback_delay = 1 } },
}
]], { seed = "21000064", speed = 20,
	-- The race needs a service that is back at once.
	parameters = { ["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0 } })
c:power_off "ccm1"
c:slow("phones", "ccm2:callmanager", "879ms")
c:start("ccm1", { no_wait = true })
advance "5s"
c:rest { prove = true }
