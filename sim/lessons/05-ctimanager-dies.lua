-- A CTIManager fails.
lesson {
	title = "A CTIManager fails",
	clause = "CTF-01",
	text = [[
The application's CTIManager list is ccm1, ccm2, and it is connected to ccm1. It has opened the
port CTIP_6001, which is registered with the CallManager on ccm1 and has a connected call. The
CTIManager on ccm1 is about to be killed; the CallManager keeps running.]],
}

local c = cluster "three-nodes"
local anna = c:phone "SEP000000000001"
local ivr = c:app("ivr", { ctimanagers = { "ccm1", "ccm2" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")
anna:call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, within "5s")
ivr:answer "CTIP_6001"
expect(anna, "MediaStreamStarted", within "5s")

local told = ask_order("In which order does the application receive these events?",
	{ "ProviderOutOfService", "CallObservationEnded", "DeviceOutOfService", "ProviderInService" })
local where = ask("Where is CTIP_6001 registered afterwards?",
	{ "ccm1", "ccm2", "nowhere" })
local call = ask("What happens to the call?",
	{ "it ends", "it continues, but the application never sees it again", "it continues, and is reported to the application as an existing call" })

local m = mark()
c:kill("ccm1", "ctimanager")
expect(ivr, sequence {
	{ "CallObservationEnded", device = "CTIP_6001" },
	{ "DeviceOutOfService", device = "CTIP_6001", cause = "CTIMANAGER_FAILURE" },
	{ "ProviderOutOfService" },
	{ "ProviderInService", node = "ccm2" },
}, within "10s", from(m), clause "CTF-01")
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, within "10s", from(m), clause "CTF-03")
expect(ivr, "ExistingCall", { device = "CTIP_6001", state = "CONNECTED" }, within "10s", from(m), clause "CTF-03")
never(anna, "MediaStreamStopped", within "1s", from(m), clause "CTF-07")

reveal(told, { "CallObservationEnded", "DeviceOutOfService", "ProviderOutOfService", "ProviderInService" },
	"The loss is reported for calls, then devices, then the provider. The provider then " ..
	"reopens on the next CTIManager in the list.")
reveal(where, "ccm1",
	"Its CallManager has not failed. Only the CTIManager that controls the port has " ..
	"changed.")
reveal(call, "it continues, and is reported to the application as an existing call",
	"CallManager keeps the devices of a failed CTIManager until the Owner Alive timer " ..
	"expires, so their calls survive while the application reopens them.")
