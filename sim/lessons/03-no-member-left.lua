-- Every CallManager in the group fails.
lesson {
	title = "Every CallManager in the group fails",
	clause = "CMF-05",
	text = [[
The CallManager group of CTIP_6001 is ccm1, ccm2. The application is connected to the CTIManager
on ccm3, which also runs a CallManager. The CallManagers on ccm1 and ccm2 are about to be killed,
one after the other.]],
}

local c = cluster "three-nodes"
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")

local where = ask("Where is CTIP_6001 registered when both are down?",
	{ "ccm1", "ccm2", "ccm3", "nowhere" })
local closed = ask("Does the application have to reopen CTIP_6001 when ccm2 returns?",
	{ "yes: it was closed", "no: it stays open and returns to service automatically" })
local cause = ask("What is the last out-of-service cause that the application receives?",
	{ "CALLMANAGER_FAILURE", "NOCALLMANAGER_AVAILABLE", "DEVICE_FAILURE" })

c:kill("ccm1", "callmanager")
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, within "10s", clause "CMF-01")
local m = mark()
c:kill("ccm2", "callmanager")
expect(ivr, "DeviceOutOfService", { device = "CTIP_6001", cause = "NOCALLMANAGER_AVAILABLE" }, within "10s", from(m), clause "CMF-05")
never(ivr, "DeviceClosed", within "5s", from(m), clause "CMF-10")
m = mark()
c:start("ccm2", "callmanager")
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, within "10s", from(m), clause "CMF-10")

reveal(where, "nowhere",
	"A device can register only with a member of its own group. ccm3 is running, but it is " ..
	"not a member.")
reveal(closed, "no: it stays open and returns to service automatically",
	"The device is out of service while CTIManager waits for a member of the group. " ..
	"CTIManager closes a device only if running CallManagers reject it.")
reveal(cause, "NOCALLMANAGER_AVAILABLE",
	"Cause 1003 means that the device's CallManager has failed and no other member of the " ..
	"group is in service.")
