-- A CTIManager fails.
lesson {
	title = "A CTIManager fails",
	chapter = "CTIManager and application failures",
	clause = "CTF-01",
	text = "What an application loses, and gets back, when its CTIManager fails.",
	recap = [[When its CTIManager fails, an application loses sight of its calls, devices and session. It
		reconnects to its backup and reopens them. The calls go on meanwhile, because the CallManager has
		them.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", dn = "1001" } },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001" } } },
} ]]
local caller = c:phone "1001"

step("The cast", [[An application reaches the cluster through a session (provider) with a
	CTIManager. The application menu uses the one on ccm1, and has ccm2 as its backup.

	It opens port 6001, a software phone, which registers with the CallManager on ccm1.]])
local menu = c:app("menu", { ctimanagers = { "ccm1", "ccm2" } })
menu:open "CTIP_6001"
expect(menu, "LineInService", { device = "CTIP_6001", node = "ccm1" })
settle "5s"
callout("menu", "Its session is on ccm1. The CTIManager on ccm2 is its backup.")

step("A call", "Phone 1001 calls 6001, and the application answers.")
caller:call "6001"
expect(menu, "NewCall", { device = "CTIP_6001" })
menu:accept "CTIP_6001"
advance "1s"
menu:answer "CTIP_6001"
expect(caller, "MediaStreamStarted")
settle "5s"

step("The CTIManager crashes", [[The CTIManager on ccm1 is about to crash. That node's CallManager,
	which has the port and its call, keeps running and waits a while for the application.

	An application sees calls through ports, and ports through its session. It is told of losses from the inside out.]])
local told = ask_order("In which order is the application told?",
	{ "the session is out of service", "the call is no longer visible", "the port is out of service", "the session is back" })
local where = ask("Where is 6001 registered afterwards?", { "ccm1", "ccm2", "nowhere" })
local call = ask("What happens to the call?", { "it ends", "it continues, but the application never sees it again",
	"it continues, and is reported to the application as an existing call" })
local m = mark()
c:kill "ccm1:ctimanager"
expect(menu, sequence {
	{ "CallObservationEnded", device = "CTIP_6001" },
	{ "DeviceOutOfService", device = "CTIP_6001", cause = "CTIMANAGER_FAILURE" },
	{ "ProviderOutOfService" },
	{ "ProviderInService", node = "ccm2" },
}, within "10s", from(m), clause "CTF-01")
expect(menu, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, within "10s", from(m), clause "CTF-03")
expect(menu, "ExistingCall", { device = "CTIP_6001", state = "CONNECTED" }, within "10s", from(m), clause "CTF-03")
never(caller, "MediaStreamStopped", within "1s", from(m), clause "CTF-07")
reveal(told, { "the call is no longer visible", "the port is out of service", "the session is out of service", "the session is back" },
	[[The loss is reported for calls, then devices, then the session. The session then reopens on the
	backup CTIManager.]],
	{ on = "menu", shows = { "no longer visible", "port 6001 out", "session out", "session in" } })
reveal(where, "ccm1", "Its CallManager has not failed. Only the CTIManager that controls the port has changed.",
	{ on = "6001", shows = "on ccm1" })
reveal(call, "it continues, and is reported to the application as an existing call", [[CallManager keeps
	the devices of a failed CTIManager for a limited time, so their calls survive while the
	application reopens them.]], { on = "menu", shows = "existing call at 6001" })
callout("6001", "The call never stopped. The application has it again, through ccm2.")

step("In control again", [[The application now works through ccm2. To show that it controls the call
	again, it puts the caller on hold.]])
menu:hold "CTIP_6001"
expect(menu, "CallStateChanged", { device = "CTIP_6001", state = "ONHOLD" })
settle "5s"
