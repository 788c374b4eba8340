-- The network is partitioned.
lesson {
	title = "The network is partitioned",
	clause = "CMF-17",
	text = [[
CTIP_6001 is registered with ccm1, and its group is ccm1, ccm2. Two applications have opened it
for monitoring and control: 'near' is connected to the CTIManager on ccm1, and 'far' to the one
on ccm2. The network between the two nodes is about to be cut. All programs keep running.]],
}

local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	ports = { { "CTIP_6001", pool = "p", dn = "6001" } },
	users = {
		near = { application = true, password = "near", devices = { "CTIP_6001" }, groups = { "Standard CTI Enabled" } },
		far = { application = true, password = "far", devices = { "CTIP_6001" }, groups = { "Standard CTI Enabled" } },
	},
}
]])
local near = c:app("near", { user = "near", ctimanagers = { "ccm1" } })
local far = c:app("far", { user = "far", ctimanagers = { "ccm2" } })
near:open("CTIP_6001", { media = "none" })
expect(near, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")
far:open("CTIP_6001", { media = "none" })
expect(far, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")

local sees = ask("Once the partition is detected, where does 'far' see CTIP_6001 registered?",
	{ "ccm1", "ccm2", "nowhere" })
local two = ask("Where does 'near' see it registered?",
	{ "ccm1", "ccm2", "nowhere" })
local healed = ask("Where is the port registered after the partition heals?",
	{ "ccm1", "ccm2", "each side keeps its own registration" })

local m = mark()
c:cut("ccm1", "ccm2")
expect(far, "DeviceOutOfService", { device = "CTIP_6001" }, within "10s", from(m), clause "CMF-12")
expect(far, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, within "10s", from(m), clause "CMF-17")
never(near, "DeviceOutOfService", within "2s", from(m), clause "CMF-13")
m = mark()
c:heal("ccm1", "ccm2")
expect(far, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, within "20s", from(m), clause "CMF-17")

reveal(sees, "ccm2",
	"ccm2 cannot distinguish an unreachable node from a failed one, so the port fails over.")
reveal(two, "ccm1",
	"Its CTIManager can still reach ccm1. The port is now registered twice: the cluster " ..
	"favors availability over consistency.")
reveal(healed, "ccm1",
	"The registration on the higher-priority node wins. The other is removed once it has no " ..
	"calls.")
