-- A CallManager hangs.
lesson {
	title = "A CallManager hangs",
	clause = "CMF-12",
	text = [[
CTIP_6001 is registered with ccm1, and its group starts with ccm1, ccm2. The application is
connected to the CTIManager on ccm3. The CallManager on ccm1 is about to be frozen (SIGSTOP): its
connections will stay open, but it will not respond. Later it will resume where it stopped.]],
}

local c = cluster "two-groups"
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")

local when = ask("When does the CTIManager on ccm3 declare that CallManager failed?",
	{ "immediately", "after about 3 s", "after 30 s", "never" })
local request = ask("Meanwhile, the application makes a call on CTIP_6001. What response does it get?",
	{ "no response", "CLUSTER_LINK_FAILURE, when the link times out", "success, when ccm1 resumes" })
local woken = ask("ccm1 resumes with the request still in its queue. What does it do?",
	{ "it makes the call", "it discards the request" })
local home = ask("Where is CTIP_6001 registered afterwards?",
	{ "ccm1", "ccm2", "both" })

local m = mark()
c:freeze("ccm1", "callmanager")
ivr:call("CTIP_6001", "2001")
expect(c, "SDLLinkOOS", { NodeID = "ccm3", RemoteNodeID = 1 }, within "5s", from(m), clause "CMF-12")
expect(ivr, "Response", { result = "CLUSTER_LINK_FAILURE" }, within "5s", from(m), clause "CMF-04")
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, within "5s", from(m), clause "CMF-01")
m = mark()
c:thaw("ccm1", "callmanager")
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, within "10s", from(m), clause "CMF-07")
never(ivr, "NewCall", within "2s", from(m), clause "CMF-17")

reveal(when, "after about 3 s",
	"Heartbeats are sent every second, and a link goes out of service after 3 s without " ..
	"traffic. A hang can be detected only by a timeout.")
reveal(request, "CLUSTER_LINK_FAILURE, when the link times out",
	"Every request gets a response: either its result, or an error when the link is lost.")
reveal(woken, "it discards the request",
	"Messages from an expired link session are discarded. Otherwise ccm1 would place a call " ..
	"that has already been reported as failed.")
reveal(home, "ccm1",
	"Once a new link is up, the idle port rehomes to ccm1. Both nodes briefly hold a " ..
	"registration, and the higher-priority node wins.")
