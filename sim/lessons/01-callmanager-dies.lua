-- A CallManager fails.
lesson {
	title = "A CallManager fails",
	chapter = "CallManager failures",
	clause = "CMF-01",
	text = "What an application sees when the CallManager of its device fails.",
	recap = [[When a CallManager fails, its ports move to the next member of their group. The application
		sees each line and port go out of service and come back. Its session is not affected, and it has
		nothing to reopen.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { menu = { application = true, password = "menu", devices = { "CTIP_6001" },
		groups = { "Standard CTI Enabled" } } },
} ]]

step("The cast", [[The application menu plays announcements to callers. It connects to the CTIManager on ccm3 and
	opens port 6001, a phone that exists only in software. That connection is its session (provider).

	The port registers with the first CallManager of its group: ccm1, then ccm2.]])
local menu = c:app("menu", { ctimanagers = { "ccm3" } })
menu:open "CTIP_6001"
expect(menu, "LineInService", { device = "CTIP_6001", node = "ccm1" })
settle "5s"
callout("6001", "Registered with ccm1. Its application is connected to ccm3.")

step("The CallManager crashes", [[The CallManager on ccm1 is about to crash.

	A port has a line, which is its number (directory number). A line can be in service only while its port is.
	The application is told of each change.]])
local where = ask("Where will port 6001 be registered afterwards?", { "ccm1", "ccm2", "ccm3", "nowhere" })
local provider = ask("What happens to the application's session with its CTIManager?",
	{ "it goes out of service and comes back", "it stays in service", "it is closed" })
local told = ask_order("In which order is the application told?",
	{ "the line is back", "the port is out of service", "the port is back", "the line is out of service" })
local m = mark()
c:kill "ccm1:callmanager"
expect(menu, sequence {
	{ "LineOutOfService", device = "CTIP_6001", cause = "CALLMANAGER_FAILURE" },
	{ "DeviceOutOfService", device = "CTIP_6001", cause = "CALLMANAGER_FAILURE" },
	{ "DeviceInService", device = "CTIP_6001", node = "ccm2" },
	{ "LineInService", device = "CTIP_6001", node = "ccm2" },
}, within "10s", from(m), clause "CMF-06")
never(menu, "ProviderOutOfService", within "1s", from(m), clause "CMF-04")
settle "10s"
reveal(where, "ccm2", [[The port moves to the next working member of its group. ccm3 is running,
	but it is not a member.]], { on = "6001", shows = "on ccm2" })
reveal(provider, "it stays in service", [[The session is with the CTIManager on ccm3, which is still
	running. Only the devices of the failed CallManager go out of service.]], { on = "menu", shows = "ccm3: active" })
reveal(told, { "the line is out of service", "the port is out of service", "the port is back", "the line is back" },
	"A line goes out of service before its device, and returns after it.",
	{ on = "menu", shows = { "line 6001 out", "port 6001 out", "port 6001 in", "line 6001 in" } })
callout("6001", "Failed over to ccm2. The session on ccm3 was never lost.")

step("Calls work again", [[Phone 1001 has also moved to ccm2. It calls 6001, and the application
	answers.

	Nobody had to repair or reopen anything. This automatic move to a backup is a failover.]])
c:phone "1001":call "6001"
expect(menu, "NewCall", { device = "CTIP_6001" })
menu:accept "CTIP_6001"
advance "1s"
menu:answer "CTIP_6001"
expect(c:phone "1001", "MediaStreamStarted")
settle "5s"
callout("6001", "Calls work again. Nobody had to reopen the port.")
