-- Phones fail over on their own.
lesson {
	title = "Phones fail over on their own",
	clause = "CMF-14",
	text = [[
Phone SEP000000000001 (1001) is in a call with SEP000000000002 (1002). Both are registered with
ccm1, the first member of their group; ccm2 is the second. SEP000000000003 is idle. The
application is connected to the CTIManager on ccm3 and monitors SEP000000000001. The CallManager
on ccm1 is about to be killed.]],
}

local c = cluster "three-nodes"
local anna = c:phone "SEP000000000001"
local ben = c:phone "SEP000000000002"
local idle = c:phone "SEP000000000003"
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { device = "SEP000000000001", node = "ccm1" }, within "5s")
anna:call "1002"
expect(ben, "StationCallState", { state = "RingIn" }, within "5s")
ben:answer()
expect(anna, "MediaStreamStarted", within "5s")

local voice = ask("What happens to the call?",
	{ "it continues", "it is dropped, and ccm2 reconnects the two phones", "it is disconnected" })
local moved = ask("When does SEP000000000001 register with ccm2?",
	{ "immediately", "when its user has hung up", "when the CTIManager tells it to" })
local other = ask("When does the idle phone, SEP000000000003, register with ccm2?",
	{ "immediately", "when its user lifts the handset", "when ccm1 comes back" })

local m = mark()
c:kill("ccm1", "callmanager")
expect(idle, "StationRegisterAck", { node = "ccm2" }, within "60s", from(m), clause "CMF-02")
never(anna, "MediaStreamStopped", within "2s", from(m), clause "CAL-02")
never(anna, "StationRegisterAck", within "1s", from(m), clause "CMF-14")
m = mark()
anna:hangup()
expect(anna, "StationRegisterAck", { node = "ccm2" }, within "10s", from(m), clause "CMF-14")
expect(ivr, "DeviceInService", { device = "SEP000000000001", node = "ccm2" }, within "10s", from(m), clause "CMF-02")

reveal(voice, "it continues",
	"Media flows directly between the phones, so the call is preserved. The users can hang " ..
	"up, but they can no longer hold or transfer it.")
reveal(moved, "when its user has hung up",
	"A phone does not register during a preserved call, so only one CallManager ever " ..
	"controls the call. CTIManager reopens the phone wherever it registers.")
reveal(other, "immediately",
	"It has no call to preserve, so it registers with the next member of its group.")
