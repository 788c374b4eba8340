-- A branch office loses its WAN link.
lesson {
	title = "A branch office in SRST",
	chapter = "Network and power failures",
	clause = "WAN-05",
	text = "What still works at a branch office that is cut off from its CallManagers.",
	recap = [[Without the WAN, a branch's phones register with its SRST router and can call each other. For
		the cluster and its applications they are unregistered. They return after the link has been stable for
		two minutes.]],
}

local c = cluster([[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { central = { "ccm1", "ccm2" } },
	pools = { headquarters = "central", branch = "central" },
	sites = { branch = { pools = { { "branch", srst = true } } } },
	phones = {
		{ "SEP000000001001", count = 2, dn = "1001", pool = "headquarters" },
		{ "SEP000000002001", dn = "2001", pool = "branch", cfur = "1001" },
		{ "SEP000000002002", dn = "2002", pool = "branch" },
	},
	users = { monitor = { application = true, password = "monitor", devices = { "SEP000000002001" },
		groups = { "Standard CTI Enabled" } } },
} ]], { virtual = true })
local operator, caller = c:phone "1001", c:phone "1002"
local desk, colleague = c:phone "2001", c:phone "2002"
local DESK, ROUTER = { device = "SEP000000002001" }, { node = "branch:srst" }

step("The cast", [[Branch phones 2001 and 2002 reach their CallManagers over a long-distance link, the WAN. The
	application monitor watches 2001.

	The branch's router can stand in for a CallManager: Survivable Remote Site Telephony (SRST). It has no
	CTIManager, and no link to the cluster.]])
local monitor = c:app("monitor", { ctimanagers = { "ccm1", "ccm2" } })
monitor:open(DESK.device)
expect(monitor, "LineInService", DESK)
settle "5s"
callout("2001", "At the branch. Its CallManager is at the other end of the WAN.")

step("The WAN fails", [[The WAN link is about to fail. Nothing tells the phones; they find out when
	their regular keepalive messages get no answer.

	Whenever 2001 is not registered, its calls are set to go to 1001 (call forward unregistered).]])
local inside = ask("Once the phones have noticed, can 2002 call 2001?",
	{ "yes, through ccm1", "yes, through the router", "no" })
local outside = ask("Where will a call from headquarters to 2001 ring?", { "at 2001", "at 1001", "nowhere" })
local seen_as = ask("How will the application see 2001?", { "in service", "out of service" })
local m = mark()
c:fail_wan "branch"
expect(desk, "StationRegisterAck", ROUTER, from(m), within "3m", clause "WAN-05")
expect(colleague, "StationRegisterAck", ROUTER, from(m), clause "WAN-05")
expect(monitor, "DeviceOutOfService", DESK, from(m), within "3m", clause "WAN-07")
settle "10s"
colleague:call "2001"
expect(desk, "StationCallState", { state = "RingIn" }, clause "WAN-06")
advance "2s"
caller:call "2001"
expect(operator, "StationCallState", { state = "RingIn" }, clause "WAN-07")
settle "5s"
reveal(inside, "yes, through the router", [[Each phone gives up both CallManagers, here after about
	a minute, and registers with the router, which connects calls within the branch.]],
	{ on = "2001", shows = { "on the router", "rings from 2002" } })
reveal(outside, "at 1001", [[The cluster does not know about the router. For it, 2001 is
	unregistered, so the call is forwarded. Real sites forward to the branch's public number.]],
	{ on = "1001", shows = "rings from 1002 forwarded from 2001" })
reveal(seen_as, "out of service", [[Applications cannot connect to the router. The phone works for its
	user, but no application can see or control it.]], { on = "monitor", shows = "sees 2001 out of service" })
callout("2001", "The router connects calls within the branch. A call from headquarters is forwarded to 1001.")

step("Two separate phone systems", [[Both calls are answered, and later they end.

	Until the link is repaired, headquarters and the branch each work on their own.]])
desk:answer()
operator:answer()
expect(colleague, "MediaStreamStarted")
expect(caller, "MediaStreamStarted")
advance "5s"
colleague:hangup()
caller:hangup()
expect(desk, "StationCallState", { state = "OnHook" })
settle "5s"
callout("2001", "Two separate phone systems. Each side connects only its own calls.")

step("The WAN returns", [[The link is about to be repaired. The branch's phones are idle, and still
	registered with the router. They check for ccm1 regularly, but a link that has just failed may soon fail again.]])
local back = ask("When does 2001 return to ccm1?", { "at once", "after two to three minutes", "when it is reset" })
m = mark()
c:restore_wan "branch"
never(desk, "StationRegisterAck", from(m), within(scaled "110s"), clause "WAN-08")
expect(desk, "StationRegisterAck", { node = "ccm1" }, from(m), within "190s", clause "WAN-08")
expect(colleague, "StationRegisterAck", { node = "ccm1" }, from(m), clause "WAN-08")
expect(monitor, "DeviceInService", DESK, from(m), clause "WAN-07")
settle "10s"
reveal(back, "after two to three minutes", [[The phone finds ccm1 within a minute, and waits until
	the link has been stable for two minutes (Connection Monitor Duration), so that an unreliable link
	cannot move it back and forth.]], { on = "2001", shows = "on ccm1 after 2 min" })
callout("2001", "Back on ccm1. It waited until the link had been stable for two minutes.")
