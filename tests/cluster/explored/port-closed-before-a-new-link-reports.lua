-- A port is closed before the link to a new member of its group has reported its status. It must
-- stop watching that link too.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1" },
	ports = { { "CTIP_6001", pool = "p1", dn = "6001" } },
	users = {
		user1 = { password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Database Change Poll Interval"] = 100,
	},
}
]])
local app1 = c:app("app1", { user = "user1", ctimanagers = { "ccm1" } })

app1:open("CTIP_6001")
advance "20ms"
c:set_group("g1", "ccm1,ccm2")
advance "200ms"
c:at("ccm1:ctimanager", "CtiDbDeviceRes", "freeze ccm1:ctimanager")
c:reset("CTIP_6001")
advance "20ms"
app1:close("CTIP_6001")
advance "20ms"
c:thaw("ccm1:ctimanager", { batch = true })
advance "20ms"
c:rest({ prove = true })
