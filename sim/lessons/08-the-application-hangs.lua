-- The application hangs.
lesson {
	title = "The application hangs",
	chapter = "CTIManager and application failures",
	clause = "APF-02",
	text = "How the cluster notices an application that has stopped responding.",
	recap = [[A crash closes the application's connection, and is noticed at once. A hang is noticed only
		after two heartbeat intervals of silence. Callers wait for that long.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000008", dn = "1008" } },
	route_points = { { "CTIRP_5000", dn = "5000", cfof = "1008", ring = 60 } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000" } } },
} ]]
local caller, on_failure = c:phone "1001", c:phone "1008"
local RINGS = { state = "RingIn" }

step("The cast", [[The application menu opens route point 5000. If it fails, waiting calls go to its failure
	number (CFOF), 1008.

	Every 5 s, it tells its CTIManager that it is alive (a heartbeat). CTIManager tolerates one missed
	heartbeat, but not two.]])
local menu = c:app("menu", { ctimanagers = { "ccm1" }, heartbeat = "5s" })
menu:open "CTIRP_5000"
expect(menu, "LineInService", { device = "CTIRP_5000" })
settle "5s"
callout("menu", "It sends a heartbeat every 5 s. That tells its CTIManager that it is alive.")

step("A call waits", "Phone 1001 calls 5000. The application lets the call ring while it decides where to send it.")
caller:call "5000"
expect(menu, "NewCall", { device = "CTIRP_5000" })
menu:accept "CTIRP_5000"
expect(caller, "StationCallState", { state = "RingOut" })
advance(scaled "500ms")
callout("5000", "The call waits here. The application has not answered it.")

step("The application hangs", "The application is about to freeze. Its connection stays open, but it sends nothing more, not even its heartbeat every 5 s.")
local early = ask("What happens in the first 5 s?", { "nothing", "the call goes to 1008", "its session is closed" })
local when = ask("When does 1008 ring?",
	{ "immediately", "after 5 s", "after about 10 s", "never: the connection is still open" })
local m = mark()
c:freeze "app:menu"
never(on_failure, "StationCallState", RINGS, within(scaled "5s"), after(m), clause "APF-06")
expect(c, "CtiProviderCloseHeartbeatTimeout", {}, within(scaled "12s"), from(m), clause "APF-02")
expect(on_failure, "StationCallState", RINGS, from(m), clause "APF-03")
settle "5s"
reveal(early, "nothing", "One missed heartbeat does not count as a failure.", { on = "menu", shows = "times out in" })
reveal(when, "after about 10 s", [[After two heartbeat intervals without a message, CTIManager declares the
	application failed, closes its session (provider) and raises an alarm.]],
	{ on = "caption", shows = { "s later", "sent the call to 1008" } })
callout("1008", "It rings after about 10 s. The hang was noticed only after two missed heartbeats.")

step("A second try", [[The caller hangs up. The application wakes up, connects again and reopens the
	route point. Then 1001 calls 5000 once more.]])
m = mark()
caller:hangup()
c:thaw "app:menu"
expect(menu, "LineInService", { device = "CTIRP_5000" }, within "60s", from(m))
settle "5s"
caller:call "5000"
expect(menu, "NewCall", { device = "CTIRP_5000" })
menu:accept "CTIRP_5000"
expect(caller, "StationCallState", { state = "RingOut" })
settle "5s"
callout("5000", "A call waits again. The application is back.")

step("The application crashes", "This time the application does not freeze. It is about to crash.")
local how = ask("When does 1008 ring this time?", { "immediately", "after 5 s", "after about 10 s" })
c:kill "app:menu"
expect(on_failure, "StationCallState", RINGS, within "2s", clause "APF-03")
settle "5s"
reveal(how, "immediately", [[The connection of a crashed program closes, which is noticed within
	milliseconds. Only a hang has to be detected by a timeout.]],
	{ on = "caption", shows = { "ms later", "sent the call to 1008" } })
callout("1008", "It rings at once. A crash closes the connection, so no timeout is needed.")
