-- Every CallManager in the group fails.
lesson {
	title = "Every CallManager in the group fails",
	chapter = "CallManager failures",
	clause = "CMF-05",
	text = "What happens to a device that has no CallManager left.",
	recap = [[A device can use only the members of its group, however many other nodes are running. Without
		any, it stays open but out of service. It returns by itself as soon as one member works.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001" } } },
} ]]

step("The cast", [[The application menu connects to the CTIManager on ccm3 and opens port 6001, a phone
	that exists only in software.

	All three nodes run a CallManager. The port's group is ccm1, then ccm2.]])
local menu = c:app("menu", { ctimanagers = { "ccm3" } })
menu:open "CTIP_6001"
expect(menu, "LineInService", { device = "CTIP_6001", node = "ccm1" })
settle "5s"
callout("6001", "Registered with ccm1. Its backup is ccm2.")

step("The primary crashes", "The CallManager on ccm1 crashes, and the port fails over to its backup, ccm2.")
c:kill "ccm1:callmanager"
expect(menu, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, within "10s", clause "CMF-01")
settle "5s"

step("The backup crashes", "Now the CallManager on ccm2 is about to crash too. The one on ccm3 keeps running.")
local where = ask("Where is 6001 registered when both are down?", { "ccm1", "ccm2", "ccm3", "nowhere" })
local m = mark()
c:kill "ccm2:callmanager"
expect(menu, "DeviceOutOfService", { device = "CTIP_6001" }, within "10s", from(m), clause "CMF-05")
never(menu, "DeviceInService", within "3s", from(m), clause "CMF-05")
reveal(where, "nowhere", [[A device can register only with a member of its own group. ccm3 is running,
	but it is not a member.]], { on = "6001", shows = "no service" })
callout("6001", "No CallManager left. ccm3 is running, but it is not in the group.")

step("The backup returns", [[The CallManager on ccm2 is about to start again. The application has been told
	that 6001 is out of service, and nothing else.]])
local closed = ask("Does the application have to open 6001 again?",
	{ "yes: it was closed", "no: it stays open and returns to service automatically" })
c:start "ccm2:callmanager"
expect(menu, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, from(m), clause "CMF-10")
never(menu, "DeviceClosed", within "1s", from(m), clause "CMF-10")
reveal(closed, "no: it stays open and returns to service automatically", [[CTIManager waits for a member
	of the group, however long that takes. It closes a device only if running CallManagers reject it.]],
	{ on = "menu", shows = "port 6001 in service on ccm2" })
callout("6001", "Back in service by itself. The application did not reopen it.")

step("The reason", [[The CallManager on ccm2 is about to crash again, while ccm1 is still down.

	The application is given a reason for each outage, and a new one when CTIManager has tried the whole group.]])
local cause = ask("What is the last reason that the application is given?",
	{ "its CallManager failed", "no CallManager is available", "the device failed" })
m = mark()
c:kill "ccm2:callmanager"
expect(menu, "DeviceOutOfService", { device = "CTIP_6001", cause = "NOCALLMANAGER_AVAILABLE" },
	within "10s", from(m), clause "CMF-05")
settle "5s"
reveal(cause, "no CallManager is available", [[This reason tells the application that no failover is
	under way, and that the outage will last until somebody repairs a node.]],
	{ on = "menu", shows = "no CallManager is available" })
callout("6001", "Out of service again. The reason given is that no CallManager is available.")
