-- A CallManager hangs.
lesson {
	title = "A CallManager hangs",
	chapter = "CallManager failures",
	clause = "CMF-12",
	text = "What happens when a CallManager stops responding, and later wakes up.",
	recap = [[A hung CallManager closes nothing, so only missed heartbeats reveal it. Requests that were
		waiting for it get an error. If it wakes up, it discards them, and its devices return.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { west = { "ccm1", "ccm2" }, east = { "ccm2", "ccm3" } },
	pools = { west = "west", east = "east" },
	phones = { { "SEP000000000011", dn = "2001", pool = "east" } },
	ports = { { "CTIP_6001", dn = "6001", pool = "west" } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001" } } },
} ]]

step("The cast", [[The application menu connects to the CTIManager on ccm3. It opens port 6001, a
	software phone, which registers with the CallManager on ccm1.

	The cluster's programs exchange heartbeat messages over their links (SDL links).]])
local menu = c:app("menu", { ctimanagers = { "ccm3" } })
menu:open "CTIP_6001"
expect(menu, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")
settle "5s"
callout("6001", "Registered with ccm1. Its application is connected to ccm3.")

step("The CallManager hangs", [[The CallManager on ccm1 is about to freeze, with its connections
	still open.

	Just then, the application requests a call from 6001 to 2001. That request must pass through the frozen CallManager.

	Here, heartbeats come every 10 s, and two in a row may be missed.]])
local when = ask("With these settings, when does the CTIManager on ccm3 declare that CallManager failed?",
	{ "immediately", "after 20 to 30 s", "after several minutes", "never" })
local request = ask("What response does the application get to its request?",
	{ "no response", "an error, after a timeout", "success, when ccm1 resumes" })
local m = mark()
c:freeze "ccm1:callmanager"
menu:call("CTIP_6001", "2001")
expect(menu, "Response", { result = "TIMEOUT" }, within "21s", after(m), clause "CMF-04")
expect(c, "SDLLinkOOS", { NodeID = "ccm3", RemoteNodeID = 1 }, within "31s", after(m), clause "CMF-12")
expect(menu, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, within "5s", from(m), clause "CMF-01")
settle "5s"
reveal(when, "after 20 to 30 s", [[Only a timeout can detect a hang. The link fails 30 s after its last
	heartbeat. Cisco does not publish this time, so it is the simulator's assumption.]],
	{ on = "6001", shows = "on ccm2 after" })
reveal(request, "an error, after a timeout",
	"Every request gets a response: its result, or an error after 20 s or when the link is lost.",
	{ on = "menu", shows = "call refused" })
callout("6001", "Moved to ccm2 after up to 30 s of silence. Its call request got an error.")

step("The CallManager wakes up", [[The CallManager on ccm1 is about to resume where it stopped. It still
	believes that it has port 6001, and the request for the call is still in its queue. The request came over a link
	that has since been given up.]])
local woken = ask("What does it do with the request?", { "it makes the call", "it discards the request" })
local home = ask("Where is 6001 registered afterwards?", { "ccm1", "ccm2", "both" })
m = mark()
c:thaw "ccm1:callmanager"
expect(menu, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, within "10s", from(m), clause "CMF-07")
never(menu, "NewCall", within "2s", from(m), clause "CMF-17")
reveal(woken, "it discards the request", [[Messages from a link that has timed out are discarded. Otherwise
	ccm1 would place a call that has already been reported as failed.]], { on = "2001", shows = "on ccm2" })
reveal(home, "ccm1", [[Once a new link is up, the idle port returns to ccm1. Of two competing
	registrations, the one on the earlier member of the group wins.]], { on = "6001", shows = "on ccm1" })
callout("2001", "It does not ring. ccm1 woke up and discarded the old request.")
