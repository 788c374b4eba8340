-- A phone is closed before the link to a new member of its group has reported its status. It must
-- stop watching that link too, although it first waits for the old member to close it.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1" },
	phones = { { "SEP000000000001", pool = "p1", dn = "1001" } },
	users = {
		user1 = { password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Station Boot Time"] = 3,
		["Database Change Poll Interval"] = 100,
	},
}
]])
local app1 = c:app("app1", { user = "user1", ctimanagers = { "ccm1" } })

app1:open("SEP000000000001")
advance "20ms"
c:set_group("g1", "ccm1,ccm2")
advance "200ms"
c:at("ccm1:ctimanager", "CtiDbDeviceRes", "freeze ccm1:ctimanager")
c:reset("SEP000000000001")
advance "20ms"
app1:close("SEP000000000001")
advance "20ms"
c:thaw("ccm1:ctimanager", { batch = true })
advance "20ms"
c:rest({ prove = true })
