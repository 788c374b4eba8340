-- The primary CTIManager returns.
lesson {
	title = "The primary CTIManager returns",
	chapter = "CTIManager and application failures",
	clause = "CTF-05",
	text = "Whether an application returns to a CTIManager that has recovered.",
	recap = [[An application changes its CTIManager only when it must. Unlike a phone, it stays on the
		backup after the primary has recovered. It returns when the backup fails, or when it restarts.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001" } } },
} ]]

step("The cast", [[An application reaches the cluster through a session (provider) with a
	CTIManager. The application menu uses the one on ccm1, its primary, and has ccm2 as its backup.

	It opens port 6001, a phone that exists only in software.]])
local menu = c:app("menu", { ctimanagers = { "ccm1", "ccm2" } })
menu:open "CTIP_6001"
expect(menu, "LineInService", { device = "CTIP_6001", node = "ccm1" })
settle "5s"
callout("menu", "Its primary CTIManager is on ccm1. The backup is on ccm2.")

step("The primary crashes", "The CTIManager on ccm1 crashes, and the application fails over to ccm2.")
c:kill "ccm1:ctimanager"
expect(menu, "ProviderInService", { node = "ccm2" })
settle "5s"

step("The primary returns", [[The CTIManager on ccm1 is about to start again. The application has no calls.

	Every CTIManager serves it equally well, and each move takes all of its devices out of service for a moment.]])
local back = ask("What does the application do?",
	{ "it goes back immediately", "it goes back when it has no calls", "it stays where it is" })
local m = mark()
c:start "ccm1:ctimanager"
never(menu, "ProviderOutOfService", within "10s", from(m), clause "CTF-05")
reveal(back, "it stays where it is", [[Unlike devices, applications do not return to their primary,
	because each move interrupts their view of every device.]], { on = "menu", shows = "moves only if it loses ccm2" })
callout("menu", "It stays on ccm2. An application does not return when its primary is back.")

step("The backup crashes", "Now the CTIManager on ccm2, the last one in the application's list, is about to crash.")
local second = ask("What does the application do now?",
	{ "it goes to ccm1", "it is out of service until ccm2 is back", "it is closed" })
m = mark()
c:kill "ccm2:ctimanager"
expect(menu, "ProviderInService", { node = "ccm1" }, within "10s", from(m), clause "CTF-06")
settle "5s"
reveal(second, "it goes to ccm1", [[An application returns to its primary CTIManager when the backup fails,
	or when the application restarts.]], { on = "menu", shows = "ccm1: active" })
callout("menu", "Back on ccm1. It moved only because ccm2 failed.")
