-- The primary CallManager returns.
lesson {
	title = "The primary CallManager returns",
	chapter = "CallManager failures",
	clause = "CMF-08",
	text = "When devices return to a CallManager that has recovered.",
	recap = [[An idle device returns as soon as an earlier member of its group works again. A busy one
		waits until its call has ended. The application can tell such a move from a failure by its reason.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", dn = "1001" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001" } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001", "CTIP_6002" } } },
} ]]
local caller = c:phone "1001"
c:kill "ccm1:callmanager"
expect(caller, "StationRegisterAck", { node = "ccm2" })
settle "10s"

step("On the backup", [[The application menu opens ports 6001 and 6002, phones that exist only in
	software. Their primary CallManager, on ccm1, is down, so they register with ccm2.

	Phone 1001 calls 6001, and the application answers. 6002 stays idle.]])
local menu = c:app("menu", { ctimanagers = { "ccm3" } })
menu:open "CTIP_6001"
menu:open "CTIP_6002"
expect(menu, "LineInService", { device = "CTIP_6001", node = "ccm2" })
expect(menu, "LineInService", { device = "CTIP_6002", node = "ccm2" })
advance "1s"
caller:call "6001"
expect(menu, "NewCall", { device = "CTIP_6001" })
menu:answer "CTIP_6001"
expect(caller, "MediaStreamStarted")
settle "5s"
callout("6001", "Both ports are on the backup. 6001 has a call, and 6002 is idle.")

step("The primary returns", [[The CallManager on ccm1, the first member of the group, is about to start
	again, which takes a minute.

	A port is briefly out of service whenever it moves, and a call cannot move with it. The application is
	given a reason.]])
local home = ask("Which port returns to ccm1 immediately?",
	{ "both", "6001 only", "6002 only", "neither: a port stays where it is" })
local cause = ask("Which reason is given when a port moves back?",
	{ "its CallManager failed", "it is moving to a preferred CallManager", "it was unregistered" })
local m = mark()
c:start "ccm1:callmanager"
expect(menu, sequence {
	{ "DeviceOutOfService", device = "CTIP_6002", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
	{ "DeviceInService", device = "CTIP_6002", node = "ccm1" },
}, from(m), clause "CMF-07")
never(menu, "DeviceOutOfService", { device = "CTIP_6001" }, within "2s", from(m), clause "CMF-08")
reveal(home, "6002 only", [[An idle port returns as soon as an earlier member of its group works again.
	This is called rehoming.]], { on = "6002", shows = "on ccm1" })
reveal(cause, "it is moving to a preferred CallManager",
	"The reason lets the application tell a planned move from a failure.",
	{ on = "menu", shows = "moves to a preferred CallManager" })
callout("6002", "Idle, so it has returned to ccm1. 6001 stays on ccm2 with its call.")

step("The busy port", [[Port 6001 is still on ccm2, with its call. The caller talks for a few more
	seconds, and then hangs up.]])
local busy = ask("When does 6001 return to ccm1?",
	{ "immediately, and the call continues", "immediately, and the call is dropped", "when its call has ended", "never" })
never(menu, "DeviceOutOfService", { device = "CTIP_6001" }, within "3s", from(m), clause "CMF-08")
m = mark()
caller:hangup()
expect(menu, sequence {
	{ "CallClosed", device = "CTIP_6001" },
	{ "DeviceOutOfService", device = "CTIP_6001", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
	{ "DeviceInService", device = "CTIP_6001", node = "ccm1" },
}, from(m), clause "CMF-08")
settle "10s"
reveal(busy, "when its call has ended", [[Rehoming never interrupts a call, and there is no time limit.
	A device that always has a call keeps working on the backup.]],
	{ on = "menu", shows = { "call at 6001 ended", "port 6001 in service on ccm1" } })
callout("6001", "Its call has ended. Only now does it return to ccm1.")
