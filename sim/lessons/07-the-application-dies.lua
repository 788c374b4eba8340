-- The application crashes.
lesson {
	title = "The application crashes",
	chapter = "CTIManager and application failures",
	clause = "APF-03",
	text = "Where calls go when the application that should answer them is gone.",
	recap = [[Forward on failure rescues the calls that are waiting when an application fails. Calls that
		arrive later use forward on no answer. A route point therefore needs both.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" }, { "SEP000000000007", count = 2, dn = "1007" } },
	route_points = { { "CTIRP_5000", dn = "5000", cfna = "1007", cfof = "1008", ring = 60 } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000" } } },
} ]]
local caller, later = c:phone "1001", c:phone "1002"
local no_answer, on_failure = c:phone "1007", c:phone "1008"

step("The cast", [[The application menu opens route point 5000, a number whose calls it distributes.

	The route point has two fallback numbers: 1007 is its "forward on no answer" (CFNA), and 1008
	its "forward on failure" (CFOF).]])
local menu = c:app("menu", { ctimanagers = { "ccm1" } })
menu:open "CTIRP_5000"
expect(menu, "LineInService", { device = "CTIRP_5000" })
settle "5s"
callout("5000", "It has two fallbacks. 1007 is for no answer, and 1008 for a failure.")

step("A call waits", "Phone 1001 calls 5000. The application lets the call ring while it decides where to send it.")
caller:call "5000"
expect(menu, "NewCall", { device = "CTIRP_5000" })
menu:accept "CTIRP_5000"
expect(caller, "StationCallState", { state = "RingOut" })
settle "5s"
callout("5000", "The call waits here. The application has not answered it.")

step("The application crashes", "The application is about to crash while the call is still ringing.")
local first = ask("Where does the call from 1001 go?",
	{ "1007, the no-answer number", "1008, the failure number", "it is dropped", "it keeps ringing" })
c:kill "app:menu"
expect(on_failure, "StationCallState", { state = "RingIn" }, within "10s", clause "APF-03")
settle "5s"
reveal(first, "1008, the failure number", [[Forward on failure rescues the calls that were waiting at the
	route point, still unanswered, when the application failed.]],
	{ on = "1008", shows = "rings from 1001 forwarded from 5000" })
callout("1008", "Forward on failure. The call that was waiting at 5000 rings here.")

step("A new call", [[The application is still down, so nobody has 5000 open, and nobody could answer there.
	Forward on failure acts only at the moment of a failure. Now phone 1002 calls 5000.]])
local second = ask("Where does the call from 1002 go?",
	{ "1007, the no-answer number", "1008, the failure number", "the caller hears a busy tone" })
later:call "5000"
expect(no_answer, "StationCallState", { state = "RingIn" }, clause "APF-04")
settle "5s"
reveal(second, "1007, the no-answer number", [[Forward on no answer applies to calls that arrive while no
	application has the route point open. They are forwarded at once, without ringing at 5000.]], { on = "1007", shows = "rings from 1002 forwarded from 5000" })
callout("1007", "Forward on no answer. A new call to 5000 rings here instead.")
