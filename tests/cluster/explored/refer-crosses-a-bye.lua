-- An outside phone's REFER arrives as CallManager ends the call. The dialog responds with 487.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm2", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", lines = { { dn = "1001" } }, media_list = "ml" },
		{ "SEP000000000002", pool = "p1", dn = "1002", mtp_required = true },
		{ "SEP000000000003", pool = "p2", dn = "1003", mtp_required = true },
		{ "SEP000000000081", pool = "p1", dn = "1081" },
		{ "SEP000000002001", pool = "p2", dn = "2001", digest_user = "2001", digest_password = "secret" },
		{ "SEP000000002002", pool = "p2", dn = "2002", digest_user = "2002", digest_password = "secret" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p2", dn = "5000", media_list = "ml" },
		{ "CTIRP_5001", pool = "p2", lines = { { dn = "5001" } }, media_list = "ml" },
	},
	media_resources = { { "mr0", type = "bridge", pool = "p2" }, { "mr1", type = "mtp", pool = "p1" }, { "mr2", type = "mtp", pool = "p1" }, { "mr3", type = "music", pool = "p1", node = "ccm2" }, { "mr4", type = "bridge", pool = "p1" }, { "mr5", type = "transcoder", pool = "p1" }, }, media_groups = { { "mg", members = { "mr0", "mr1" } } }, media_lists = { { "ml", groups = { "mg" } } },
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002", "CTIRP_5000", "CTIRP_5001" } },
		desk = { password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000081" } },
	},
	apps = {
		desk = { kind = "softphone", ctimanagers = { "ccm1" }, config = { phone = "SEP000000000081" } },
	},
	line_groups = {
		{ "lg1", members = { } },
		{ "lg2", members = { } },
	},
	hunt_lists = {
		{ "hl1", group = "g1", line_groups = { "lg1", "lg2" } },
		{ "hl2", group = "g1", line_groups = { "lg2" } },
	},
	hunt_pilots = {
		{ "7100", hunt_list = "hl1" },
		{ "710X", hunt_list = "hl2" },
	},
}
]], { seed = "76006565", speed = 4 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2" }, key = "user1", wait = false })

app1:open("SEP000000000001")
app1:open("CTIRP_5001")
app1:devices()
c:start_outside("SEP000000002001", { nodes = "ccm1,ccm2" })
advance "20s"
c:phone("SEP000000000002"):call("1081")
c:phone("SEP000000000003"):hangup()
c:phone("SEP000000002001"):hangup()
advance "10ms"
c:phone("SEP000000000003"):conference("1001")
c:app("desk"):answer()
c:join_group("user1", "Standard CTI Allow Control of All Devices")
advance "100ms"
c:leave_group("user1", "Standard CTI Allow Control of All Devices")
c:at("ccm2:callmanager", "CtiDeviceCloseDeviceReq", "freeze ccm2:callmanager", { nth = "6", moment = "after_handled" })
advance "1s"
c:drop_link("ccm2:callmanager", "phones")
advance "1ms"
c:phone("SEP000000000003"):call("2001")
advance "10ms"
c:phone("SEP000000002001"):answer()
advance "10ms"
c:phone("SEP000000002001"):transfer("2002")
advance "1ms"
app1:unregister("CTIRP_5001")
advance "30s"
c:phone("SEP000000002001"):blind_transfer("2001")
advance "1ms"
c:thaw("ccm2:callmanager", { batch = true })
c:rest({ prove = true })
