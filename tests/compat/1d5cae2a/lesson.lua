-- A CallManager fails.
lesson {
	title = "A CallManager fails",
	clause = "CMF-01",
	text = [[
The cluster has three nodes. The devices belong to a CallManager group of two: ccm1 first, then
ccm2. The application ivr is connected to the CTIManager on ccm3. It has opened the port
CTIP_6001, which is registered with ccm1. The CallManager on ccm1 is about to be killed.]],
}

local c = cluster "three-nodes"
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")

local where = ask("Where will CTIP_6001 be registered afterwards?",
	{ "ccm1", "ccm2", "ccm3", "nowhere" })
local provider = ask("What happens to the application's provider?",
	{ "it goes out of service and comes back", "it stays in service", "it is closed" })
local told = ask_order("In which order does the application receive these events?",
	{ "LineInService", "DeviceOutOfService", "DeviceInService", "LineOutOfService" })

local m = mark()
c:kill("ccm1", "callmanager")
expect(ivr, sequence {
	{ "LineOutOfService", device = "CTIP_6001", cause = "CALLMANAGER_FAILURE" },
	{ "DeviceOutOfService", device = "CTIP_6001", cause = "CALLMANAGER_FAILURE" },
	{ "DeviceInService", device = "CTIP_6001", node = "ccm2" },
	{ "LineInService", device = "CTIP_6001", node = "ccm2" },
}, within "10s", from(m), clause "CMF-06")
never(ivr, "ProviderOutOfService", {}, within "1s", from(m), clause "CMF-04")

reveal(where, "ccm2",
	"CTIManager reopens a port on the next available member of its group. ccm3 is not a " ..
	"member.")
reveal(provider, "it stays in service",
	"A provider is a session with a CTIManager, and the CTIManager on ccm3 is still " ..
	"running. Only the devices on the failed CallManager go out of service.")
reveal(told, { "LineOutOfService", "DeviceOutOfService", "DeviceInService", "LineInService" },
	"Lines go out of service before their device, and return to service after it.")
