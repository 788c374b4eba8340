-- A phone without CallManagers registers with its router when it moves to a pool that has SRST. It does
-- not wait for a router that failed before its last registration with a CallManager.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1", p2 = "g1" },
	sites = { branch = { pools = { { "p1", srst = true }, "p2" } } },
	phones = { { "SEP000000001001", dn = "1001", pool = "p2" } },
	parameters = {
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["SRST Registration Time"] = 0,
	},
}
]], { speed = 1 })

local function registers(program)
	advance "10ms"
	c:predicted("SRST_SERVES", program .. " DeviceRegistered *|nothing else")
end

c:predicted("SRST_SERVES", "watch only|watch DeviceRegistered")
c:kill "ccm1:callmanager"
advance "10s"
c:set_device("SEP000000001001", { pool = "p1" })
registers "branch:srst"
c:kill "branch:srst"
c:start("ccm1:callmanager", { no_wait = true })
advance "2ms"
advance "4900ms"
c:start("branch:srst", { no_wait = true })
advance "2ms"
advance "60s"
registers "ccm1:callmanager"
c:kill "ccm1:callmanager"
registers "branch:srst"
c:rest({ prove = true })
