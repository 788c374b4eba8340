-- A CallManager notices the loss of a link while a call from that node is on its way to a line. The
-- new leg must end, although it was not there to hear of the loss.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1" }, g2 = { "ccm2" } },
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002", enbloc = true },
	},
}
]], { speed = 10 })

c:at("ccm1:callmanager", "CcSetupReq", "freeze ccm1:callmanager", { nth = "2", moment = "before_handled" })
c:phone("1002"):call("1001")
advance "10ms"
c:kill("ccm2:callmanager")
advance "10ms"
c:thaw("ccm1:callmanager", { batch = true })
advance "10ms"
c:rest({ prove = true })
