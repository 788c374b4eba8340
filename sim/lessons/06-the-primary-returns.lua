-- The primary CTIManager returns.
lesson {
	title = "The primary CTIManager returns",
	clause = "CTF-05",
	text = [[
The application's CTIManager list is ccm1, ccm2. The CTIManager on ccm1 has failed, and the
application is connected to ccm2. The CTIManager on ccm1 is about to be started. Later, the one
on ccm2 will be killed.]],
}

local c = cluster "three-nodes"
local ivr = c:app("ivr", { ctimanagers = { "ccm1", "ccm2" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001" }, within "5s")
c:kill("ccm1", "ctimanager")
expect(ivr, "ProviderInService", { node = "ccm2" }, within "10s")

local back = ask("What does the application do when its primary CTIManager returns?",
	{ "it goes back immediately", "it goes back when it has no calls", "it stays where it is" })
local second = ask("What does it do when the CTIManager on ccm2 then fails?",
	{ "it goes to ccm1", "it is out of service until ccm2 is back", "it is closed" })

local m = mark()
c:start("ccm1", "ctimanager")
never(ivr, "ProviderOutOfService", within "10s", from(m), clause "CTF-05")
m = mark()
c:kill("ccm2", "ctimanager")
expect(ivr, "ProviderInService", { node = "ccm1" }, within "10s", from(m), clause "CTF-06")

reveal(back, "it stays where it is",
	"Unlike devices, applications do not rehome, because each move interrupts their view of " ..
	"every call.")
reveal(second, "it goes to ccm1",
	"An application returns to its primary CTIManager when the backup fails or when the " ..
	"application restarts.")
