-- The CTIManager reaches the primary, but the port's CallManager does not. The port stays in service
-- and rehomes when that link is up.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1", "ccm2" } },
	pools = { p1 = "g1" },
	ports = { { "CTIP_6001", pool = "p1", dn = "6001" } },
	users = {
		user1 = { password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]])
local app1 = c:app("app1", { user = "user1", ctimanagers = { "ccm2" } })

c:kill("ccm1:callmanager")
app1:open("CTIP_6001")
expect(app1, "DeviceInService", { node = "ccm2" }, within "2s")
c:cut("ccm1:callmanager", "ccm2:callmanager")
local m = mark()
c:start("ccm1:callmanager", { no_wait = true })
advance "2ms"
never(app1, "DeviceOutOfService", within "10s", from(m), clause "CMF-07")
c:heal("ccm1:callmanager", "ccm2:callmanager")
expect(app1, "DeviceInService", { node = "ccm1" }, within "5s", clause "CMF-07")
