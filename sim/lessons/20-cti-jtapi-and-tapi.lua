-- The two programming interfaces, and the three kinds of device that an application can control.
lesson {
	title = "CTI, JTAPI and TAPI",
	chapter = "Basics",
	clause = "RTP-05",
	text = "How applications watch and control calls at phones, route points and ports.",
	recap = [[JTAPI and TAPI are two interfaces to the same CTIManager. A route point holds many calls for
		an application to distribute, a port lets it talk to a caller, and a phone keeps its own audio. For
		TAPI, a port must have exactly one line.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { callers = "office", ports = "office", staff = "office" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "callers" },
		{ "SEP000000000003", dn = "1003", pool = "staff" },
	},
	route_points = { { "CTIRP_5000", dn = "5000", pool = "ports" } },
	ports = {
		{ "CTIP_6001", dn = "6001", pool = "ports" },
		{ "CTIP_6002", lines = { { dn = "6002" }, { dn = "6003" } }, pool = "ports" },
	},
	users = {
		menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002" } },
		desk = { application = true, password = "desk", groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000003", "CTIP_6002" } },
	},
} ]]
local first, second, agent = c:phone "1001", c:phone "1002", c:phone "1003"
local AGENT = "SEP000000000003"

step("Two interfaces", [[A CTI application is written for one of two programming interfaces (APIs).

	The application menu uses the Java Telephony API (JTAPI). The application
	desk uses the Telephony API (TAPI) of Windows. Both connect to a CTIManager.]])
local menu = c:app("menu", { kind = "JTAPI", ctimanagers = { "ccm1" } })
local desk = c:app("desk", { kind = "TAPI", ctimanagers = { "ccm2" } })
menu:open "CTIRP_5000"
menu:open "CTIP_6001"
desk:open(AGENT)
expect(menu, "LineInService", times(2))
expect(desk, "LineInService", { device = AGENT }, clause "MGR-11")
settle "5s"
callout("desk", "Two interfaces, one service. JTAPI and TAPI both connect to a CTIManager.")

step("A route point", [[menu has opened route point 5000, which has no handset that a call could occupy. Phones 1001
	and 1002 are about to call it together. menu lets each call ring (it accepts the call), but answers none.]])
local q = ask("What happens to the two calls?",
	{ "one rings, and the other gets a busy tone", "both fail, because 5000 is not a phone", "both ring at 5000" })
menu:auto("accept", "CTIRP_5000")
for _, phone in ipairs { first, second } do
	phone:call "5000"
	expect(phone, "StationCallState", { state = "RingOut" }, clause "RTP-01")
end
settle "5s"
reveal(q, "both ring at 5000", "A route point holds many calls at once, while its application decides where each should go.",
	{ on = "5000", shows = "rings from 1001 rings from 1002" })
callout("5000", "Two calls ring here at once. A route point can hold many.")

step("A port", [[menu has also opened port 6001, a software phone for one conversation. To play a greeting, it
	sends the call from 1001 there (a redirect), and answers it.]])
q = ask("Which calls are still at 5000 afterwards?", { "only the call from 1002", "both", "neither" })
local m = mark()
menu:redirect("CTIRP_5000", "6001", { party = "1001" })
expect(menu, "NewCall", { device = "CTIP_6001", calling = "1001", original_called = "5000" }, clause "RTP-05")
menu:answer "CTIP_6001"
expect(first, "MediaStreamStarted")
expect(menu, "CallClosed", { device = "CTIRP_5000", calling = "1001" }, from(m))
never(menu, "CallClosed", { calling = "1002" }, within "2s", from(m))
reveal(q, "only the call from 1002", [[A redirected call leaves the route point. One public number can thus
	feed many ports and phones.]], { on = "5000", shows = "rings from 1002" })
callout("6001", "Redirected from 5000. The application answers here, while the other call waits.")

step("A phone", [[The first caller hangs up. menu redirects the other call to an agent's phone, 1003. The
	application desk has that phone open, so it learns who is calling. It answers the call on the agent's
	behalf.]])
q = ask("Where does the audio from 1002 go?", { "to the application desk", "to phone 1003", "to route point 5000" })
first:hangup()
settle "5s"
menu:redirect("CTIRP_5000", "1003")
expect(desk, "NewCall", { device = AGENT, calling = "1002" }, clause "RTP-05")
advance "1s"
desk:answer(AGENT)
expect(agent, "MediaStreamStarted", clause "USR-02")
expect(second, "MediaStreamStarted")
settle "5s"
reveal(q, "to phone 1003", [[An application only controls a phone, and the audio stays with the handset. At a port,
	the application itself sends and receives the audio.]], { on = "1003", shows = "talks to 1002" })
callout("1003", "desk has answered this phone. The audio goes to the handset, not to the application.")

step("JTAPI or TAPI", [[In JTAPI, an application opens a port with all of its numbers (lines). In TAPI, it opens one
	line, which must stand for the whole port.

	Port 6002 has two lines. Both applications may use it, and try to open it.]])
q = ask("Which application can open 6002?", { "both", "only desk", "neither", "only menu" })
second:hangup()
settle "5s"
expect_refused(function() desk:open "CTIP_6002" end, "exactly one line", clause "PRT-04")
menu:open "CTIP_6002"
expect(menu, "LineInService", { device = "CTIP_6002" }, times(2), clause "PRT-01")
settle "5s"
reveal(q, "only menu", "Both interfaces control phones, ports and route points, but a port for TAPI must have exactly one line.",
	{ on = "desk", shows = "opening port 6002 refused: TAPI can use only CTI ports with exactly one line" })
callout("desk", "Refused: port 6002 has two lines. TAPI needs exactly one, so only the JTAPI application has opened it.")
