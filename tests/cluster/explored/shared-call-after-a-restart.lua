-- A preserved call on a shared line outlives its CallManager. The first shared call after the restart
-- is another call, and an application at a third device sees both (CAL-01).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm2" },
		g2 = { "ccm1", "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", lines = { { dn = "1001" } } },
		{ "SEP000000000003", pool = "p1", dn = "1003" },
		{ "SEP000000000004", pool = "p2", lines = { { dn = "1001" } } },
		{ "SEP000000000006", pool = "p2", lines = { { dn = "1001" } } },
		{ "SEP000000000005", pool = "p1", lines = { { dn = "1005" } } },
	},
	users = {
		user1 = { application = true, password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000006" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Station Registration Rate"] = 0,
		["Replication Catch-Up Time"] = 0,
	},
}
]], { seed = "6501897", speed = 1 })
local app = c:app("app1", { user = "user1", ctimanagers = { "ccm1" }, extended = true })

app:open "SEP000000000006"
expect(app, "LineInService", within "1s")
c:phone("SEP000000000005"):call("1001")
advance "10ms"
c:phone("SEP000000000004"):answer()
local first = expect(app, "CallStateChanged", { state = "CONNECTED", calling = "1005" }, within "1s")
advance "10ms"
c:kill("ccm2:callmanager")
c:start("ccm2:callmanager")
c:phone("SEP000000000003"):call("1001")
expect(app, "NewCall", { calling = "1003" }, within "1s")
never(app, "CallClosed", { call_handle = first.call_handle }, within "1s")
c:phone("SEP000000000004"):hangup()
expect(app, "CallClosed", { call_handle = first.call_handle }, within "1s")
