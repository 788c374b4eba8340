-- The primary CallManager returns.
lesson {
	title = "The primary CallManager returns",
	clause = "CMF-08",
	text = [[
The CallManager on ccm1 is down, so the ports CTIP_6001 and CTIP_6002 are registered with ccm2.
CTIP_6001 has a connected call, and CTIP_6002 is idle. The application is connected to the
CTIManager on ccm3. The CallManager on ccm1, the first member of the group, is about to be
started.]],
}

local c = cluster "two-groups"
local anna = c:phone "SEP000000000011"
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
c:kill("ccm1", "callmanager")
ivr:open "CTIP_6001"
ivr:open "CTIP_6002"
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm2" }, within "5s")
expect(ivr, "LineInService", { device = "CTIP_6002", node = "ccm2" }, within "5s")
anna:call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, within "3s")
ivr:answer "CTIP_6001"
expect(anna, "MediaStreamStarted", within "3s")

local home = ask("Which port returns to ccm1 immediately?",
	{ "both", "CTIP_6001 only", "CTIP_6002 only", "neither: a port stays where it is" })
local cause = ask("Which cause does the application receive when a port goes out of service to move back?",
	{ "CALLMANAGER_FAILURE", "REHOME_TO_HIGHER_PRIORITY_CM", "DEVICE_UNREGISTERED" })
local busy = ask("When does CTIP_6001 return to ccm1?",
	{ "immediately, and the call continues", "immediately, and the call is dropped", "when its call has ended", "never" })

local m = mark()
c:start("ccm1", "callmanager")
expect(ivr, sequence {
	{ "DeviceOutOfService", device = "CTIP_6002", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
	{ "DeviceInService", device = "CTIP_6002", node = "ccm1" },
}, within "10s", from(m), clause "CMF-07")
never(ivr, "DeviceOutOfService", { device = "CTIP_6001" }, within "2s", from(m), clause "CMF-08")
m = mark()
anna:hangup()
expect(ivr, sequence {
	{ "CallClosed", device = "CTIP_6001" },
	{ "DeviceOutOfService", device = "CTIP_6001", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
	{ "DeviceInService", device = "CTIP_6001", node = "ccm1" },
}, within "10s", from(m), clause "CMF-08")

reveal(home, "CTIP_6002 only",
	"A port rehomes when it is idle and a higher-priority member of its group is in " ..
	"service.")
reveal(cause, "REHOME_TO_HIGHER_PRIORITY_CM",
	"Cause 1002 indicates a planned move, not a failure.")
reveal(busy, "when its call has ended",
	"There is no time limit. A route point that always has a call never rehomes, and keeps " ..
	"working on the backup.")
