-- CAL-04: an ivr has answered a caller whose phone is not reached, when its only CTIManager dies. The voice that it waited for never
-- came, so its end did not come either, and the port listened for ever.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000003", dn = "1003" }, { "SEP000000000004", dn = "1004", enbloc = true }, { "SEP000000000081", dn = "1081" } },
	ports = { { "CTIP_6801", dn = "6801" }, { "CTIP_6802", dn = "6802" } },
	route_points = { { "CTIRP_5800", dn = "5800" } },
	users = { desk = { password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5800", "CTIP_6801", "CTIP_6802", "SEP000000000081" } } },
	apps = { desk = { kind = "ivr", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5800", ports = { "CTIP_6801", "CTIP_6802" }, agents = { all = { "SEP000000000081" } },
		menus = { welcome = { say = "Order?" } },
	} } },
}
]], { virtual = true })

c:phone "SEP000000000003":call "5800"
c:cut("ccm1:callmanager", "phones")
c:phone "SEP000000000004":call "5800"
advance "10ms"
c:slow("ccm1:callmanager", "phones", "1358ms")
advance "10ms"
c:restart("ccm1:ctimanager", { no_wait = true })
c:rest()
