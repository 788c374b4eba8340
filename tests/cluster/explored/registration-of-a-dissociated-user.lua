-- A user loses a port that another application also has open at the same CTIManager. The
-- user's media registration must end, so that the other application can register.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1" },
	ports = { { "CTIP_6001", pool = "p1", dn = "6001" } },
	users = {
		user1 = { password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
		user2 = { password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]])
local app1 = c:app("app1", { user = "user1", ctimanagers = { "ccm1" } })
local app2 = c:app("app2", { user = "user2", ctimanagers = { "ccm1" }, extended = true })
local app3 = c:app("app3", { user = "user2", ctimanagers = { "ccm1" } })

app1:open("CTIP_6001", { media = "static" })
expect(app1, "LineInService", { device = "CTIP_6001" }, within "2s")
app2:open("CTIP_6001", { media = "watch" })
expect(app2, "LineInService", { device = "CTIP_6001" }, within "2s")
c:dissociate("user1", "CTIP_6001")
expect(app1, "DeviceClosed", { reason = "ACCESS_TO_DEVICE_DENIED" }, within "5s", clause "USR-04")
app3:open("CTIP_6001", { media = "static" })
expect(app3, "LineInService", { device = "CTIP_6001" }, within "2s", clause "USR-04 MED-02")
