-- A CallManager dies: where its devices go, and what applications are told.
lesson {
	title = "A CallManager dies",
	clause = "CMF-01",
	text = [[
Three nodes. The devices belong to a CallManager group of two: ccm1 first, then ccm2. The application ivr is
connected to the CTIManager of ccm3 and has the port CTIP_6001 open, which is registered at ccm1.
The CallManager of ccm1 is about to be killed.]],
}

local c = cluster "three-nodes"
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")

local where = ask("Where will CTIP_6001 be registered afterwards?", { "ccm1", "ccm2", "ccm3", "nowhere" })
local provider = ask("What becomes of the application's provider?",
	{ "it goes out of service and comes back", "it stays in service", "it is closed" })
local told = ask_order("What will the application be told, in which order?",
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

reveal(where, "ccm2", "CTIManager reopens a port at the next member of the group that is in service. ccm3 is no member.")
reveal(provider, "it stays in service",
	"A provider is a session with a CTIManager, and that of ccm3 is well: only devices of the dead CallManager are out of service.")
reveal(told, { "LineOutOfService", "DeviceOutOfService", "DeviceInService", "LineInService" },
	"Out of service goes from the lines to the device, in service from the device to its lines.")
