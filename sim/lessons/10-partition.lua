-- The network is partitioned.
lesson {
	title = "The network is partitioned",
	chapter = "Network and power failures",
	clause = "CMF-17",
	text = "What happens when two working nodes cannot reach each other.",
	recap = [[A node cannot tell a cut network from a failed peer. Both sides keep serving, so a device can
		be registered twice. After the repair, the earlier member of its group wins.]],
}

local c = cluster([[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = {
		near = { application = true, password = "near", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
		far = { application = true, password = "far", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001" } },
	},
} ]], { races = true })

step("The cast", [[Port 6001 has the group ccm1, then ccm2. Each CTIManager that has it open registers it with the first
	member that it can reach.

	Two applications open it: near through the CTIManager on ccm1, and far through the one on ccm2.]])
local near = c:app("near", { ctimanagers = { "ccm1" } })
local far = c:app("far", { ctimanagers = { "ccm2" } })
near:open("CTIP_6001", { media = "none" })
expect(near, "LineInService", { device = "CTIP_6001", node = "ccm1" })
far:open("CTIP_6001", { media = "none" })
expect(far, "LineInService", { device = "CTIP_6001", node = "ccm1" })
settle "5s"
callout("6001", "One port, on ccm1. Two applications have it open, each through a different node.")

step("The network is cut", [[The network between the two nodes is about to be cut. This is a partition:
	all programs keep running, but nothing passes between the nodes. To the CTIManager on ccm2, the CallManager on ccm1 falls silent.]])
local sees = ask("Once the cut is noticed, where does the application far see 6001?", { "ccm1", "ccm2", "nowhere" })
local two = ask("Where does the application near see it?", { "ccm1", "ccm2", "nowhere" })
local m = mark()
c:cut("ccm1", "ccm2")
expect(far, "DeviceOutOfService", { device = "CTIP_6001" }, within "11s", from(m), clause "CMF-12")
expect(far, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, from(m), clause "CMF-17")
never(near, "DeviceOutOfService", within "2s", from(m), clause "CMF-13")
reveal(sees, "ccm2", "ccm2 cannot distinguish an unreachable node from a failed one, so the port fails over.",
	{ on = "far", shows = "sees 6001 on ccm2" })
reveal(two, "ccm1", [[Its CTIManager can still reach the CallManager on ccm1. The port is now registered
	twice (split brain). Both sides stay available, but each application misses the other side's calls.]],
	{ on = "near", shows = "sees 6001 on ccm1" })
callout("6001", "Registered twice. Each side believes that the other has failed.")

step("The network heals", "The network is about to be repaired. Each node will learn that the other also has port 6001.")
local healed = ask("Where is the port registered afterwards?", { "ccm1", "ccm2", "each side keeps its own registration" })
m = mark()
c:heal("ccm1", "ccm2")
expect(far, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, from(m), clause "CMF-17")
settle "10s"
reveal(healed, "ccm1", [[The registration on the earlier member of the group wins. The other is removed
	once it has no calls.]], { on = "6001", shows = "on ccm1" })
callout("6001", "One registration again. ccm1 wins, because it is first in the group.")
