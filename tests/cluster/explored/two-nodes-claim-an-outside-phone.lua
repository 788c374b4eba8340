-- A stale node and a current one each rank first in the group that they know. They must pause
-- between displacing each other, and the phone must stay reachable.
local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm2", "ccm1" } },
	pools = { p = "g" },
	phones = {
		{ "SEP000000000001", pool = "p", dn = "1001" },
		{ "SEP000000002001", pool = "p", dn = "2001", digest_user = "2001", digest_password = "secret" },
	},
	parameters = {
		["Replication Catch-Up Time"] = 0,
	},
} ]]
local phone = c:outside("2001", { nodes = "ccm1,ccm2" })

phone:wait_for_node "ccm2"
c:break_replication "ccm2"
c:set_group("g", "ccm1,ccm2")
advance "5s"
local m = mark()
advance "20s"
local moves = seen(c, "DeviceUnregistered", { DeviceName = "SEP000000002001" }, from(m))
assert(moves >= 1 and moves <= 8, moves .. " moves")
c:talk("1001", phone):hangup()
c:repair_replication "ccm2"
advance "60s"
assert(phone:node() == "ccm1")
c:rest()
