-- Phones fail over on their own.
lesson {
	title = "Phones fail over on their own",
	chapter = "CallManager failures",
	clause = "CMF-14",
	text = "What happens to a call, and to its phones, when their CallManager fails.",
	recap = [[A connected call survives the loss of its CallManager, because the audio flows directly
		between the phones. Idle phones fail over at once. Busy ones follow when their users hang up.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", count = 3, dn = "1001" } },
	users = { monitor = { application = true, password = "monitor", groups = { "Standard CTI Enabled" },
		devices = { "SEP000000000001" } } },
} ]]
local anna, ben, idle = c:phone "1001", c:phone "1002", c:phone "1003"

step("The cast", [[Three phones are registered with ccm1. The next CallManager in their group is ccm2.

	The application monitor connects to the CTIManager on ccm3 and watches phone 1001.]])
local monitor = c:app("monitor", { ctimanagers = { "ccm3" } })
monitor:open "SEP000000000001"
expect(monitor, "LineInService", { device = "SEP000000000001", node = "ccm1" })
settle "5s"
callout("1001", "Three phones on ccm1. The application watches this one.")

step("A call", "Phone 1001 calls 1002, which answers. Phone 1003 stays idle.")
anna:call "1002"
expect(ben, "StationCallState", { state = "RingIn" })
advance "1s"
ben:answer()
expect(anna, "MediaStreamStarted")
settle "5s"

step("The CallManager crashes", [[The CallManager on ccm1 is about to crash in the middle of the call.

	A phone needs its CallManager to set up or change a call, and no other CallManager can take a call over.]])
local voice = ask("What does the crash do to the call?",
	{ "it continues", "it is dropped, and ccm2 reconnects the two phones", "it is disconnected" })
local moved = ask("When does 1001 register with ccm2?",
	{ "immediately", "when its user has hung up", "when the CTIManager tells it to" })
local other = ask("When does the idle phone, 1003, register with ccm2?",
	{ "immediately", "when its user lifts the handset", "when ccm1 comes back" })
local m = mark()
c:kill "ccm1:callmanager"
expect(idle, "StationRegisterAck", { node = "ccm2" }, from(m), clause "CMF-02")
never(anna, "MediaStreamStopped", within "4s", from(m), clause "CAL-02")
never(anna, "StationRegisterAck", within "1s", from(m), clause "CMF-14")
reveal(voice, "it continues", [[Audio flows directly between the phones, so the call survives (call
	preservation). The users can hang up, but they can no longer hold or transfer it.]],
	{ on = "1001", shows = "still talks to 1002" })
reveal(other, "immediately", "It has no call to preserve, so it registers with the next member of its group.",
	{ on = "1003", shows = { "on ccm2", "ms" } })
callout("1001", "The call goes on without ccm1. Only the idle phone has moved to ccm2.")

step("The users hang up", "Both users put down their handsets.")
m = mark()
anna:hangup()
ben:hangup()
expect(anna, "StationRegisterAck", { node = "ccm2" }, from(m), clause "CMF-14")
expect(monitor, "DeviceInService", { device = "SEP000000000001", node = "ccm2" }, from(m), clause "CMF-02")
settle "10s"
reveal(moved, "when its user has hung up", [[A phone does not register during a preserved call, so only
	one CallManager ever controls the call. The application finds the phone wherever it registers.]],
	{ on = "caption", shows = { "hung up", "fail over to ccm2" } })
callout("1001", "The call is over. Only now do these two phones move to ccm2.")

step("Calls work again", "All three phones are now registered with ccm2, which sets up a call from 1003 to 1001.")
idle:call "1001"
expect(anna, "StationCallState", { state = "RingIn" })
advance "1s"
anna:answer()
expect(idle, "MediaStreamStarted")
settle "5s"
