-- The accept timer, and calls that are being set up or transferred when their CallManager fails.
lesson {
	title = "Calls that are not yet connected",
	chapter = "CTIManager and application failures",
	clause = "CAL-03",
	text = "What happens to a call that an application ignores, and to one that a failure catches halfway.",
	recap = [[An application must react to each new call before the accept timer runs out. When a
		CallManager fails, only calls with flowing audio survive. Calls that are ringing or being transferred
		are dropped.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { office = { "ccm1", "ccm2", "ccm3" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", count = 3, dn = "1001" } },
	route_points = { { "CTIRP_5000", dn = "5000", cfna = "1003", ring = 60 } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000" } } },
} ]]
local first, second, operator = c:phone "1001", c:phone "1002", c:phone "1003"
local RINGS, ENDED = { state = "RingIn" }, { state = "OnHook" }

step("The cast", [[The application menu opens route point 5000, whose no-answer number (CFNA) is the
	operator, 1003.

	Each new call is first offered to the application. If it accepts, the call rings at 5000, here for up to a
	minute.]])
local menu = c:app("menu", { ctimanagers = { "ccm3" } })
menu:open "CTIRP_5000"
expect(menu, "LineInService", { device = "CTIRP_5000", node = "ccm1" })
settle "5s"
callout("5000", "It offers each call to the application. Unanswered calls go to 1003.")

step("The accept timer", [[Every offer starts a timer (CTI New Call Accept Timer), which is set to 4 s here.
	It runs until the application reacts.

	1001 and 1002 are about to call 5000. menu accepts the call from 1001, and ignores the one from 1002.]])
local q = ask("Which calls are still at 5000 when the timer has run out?",
	{ "both", "only the accepted call", "only the ignored call", "neither" })
local m = mark()
first:call "5000"
expect(menu, "NewCall", { calling = "1001" })
menu:accept "CTIRP_5000"
second:call "5000"
expect(menu, "CallClosed", { calling = "1002" }, within "6s", clause "RTP-09")
expect(operator, "StationCallState", RINGS, clause "RTP-09")
never(menu, "CallClosed", { calling = "1001" }, within "1s", from(m), clause "RTP-09")
reveal(q, "only the accepted call", [[An application must accept, answer or redirect each call in time. Otherwise
	CallManager takes the call away, here to the no-answer number.]], { on = "5000", shows = "rings from 1001" })
callout("1003", "The ignored call was forwarded here after 4 s. The accepted one still rings at 5000.")

step("A crash while a call rings", [[The operator answers the call from 1002. The call from 1001 is still ringing at 5000.
	Then the CallManager on ccm1, which controls both calls, crashes.]])
q = ask("Which calls survive the crash?", { "both", "only the ringing call", "neither", "only the answered call" })
operator:answer()
expect(second, "MediaStreamStarted")
advance "1s"
m = mark()
c:kill "ccm1:callmanager"
expect(menu, "CallClosed", { calling = "1001" }, within "10s", from(m), clause "CAL-03")
first:wait_for_state("IDLE", clause "CAL-03")
never(second, "MediaStreamStopped", within "2s", from(m), clause "CAL-02")
reveal(q, "only the answered call", [[Audio that already flows needs no CallManager (call preservation). A call that is
	still being set up does, and the backup knows nothing about it.]], { on = "1002", shows = "still talks to 1003" })
callout("1001", "Its call was still ringing, and is lost. The answered call of 1002 and 1003 survives.")

step("A transfer begins", [[The others hang up, and all phones are now on ccm2. 1001 calls the operator, who answers and
	starts to transfer the call to 1002. This puts 1001 on hold while 1002 rings.]])
second:hangup()
operator:hangup()
for _, phone in ipairs { first, second, operator } do
	phone:wait_for_node "ccm2"
end
c:talk(first, operator)
advance "1s"
operator:transfer "1002"
expect(second, "StationCallState", RINGS)
settle "5s"
callout("1001", "On hold. 1003 is transferring this call to 1002, which rings.")

step("A crash during the transfer", [[The CallManager on ccm2 is about to crash before the transfer is
	complete. No audio flows to 1001 while it is on hold.]])
q = ask("What happens to the call from 1001?",
	{ "it is dropped", "it is preserved, because it was answered", "ccm3 completes the transfer" })
m = mark()
c:kill "ccm2:callmanager"
for _, phone in ipairs { first, second, operator } do
	phone:wait_for_state("IDLE", clause "CAL-03")
end
never(first, "MediaStreamStarted", within "2s", from(m), clause "CAL-03")
reveal(q, "it is dropped", [[A call that is being changed needs its CallManager, even if it was answered earlier. This
	applies to transfers, conferences and redirects alike.]], { on = "1001", shows = "last call dropped" })
callout("1001", "Dropped. A call in the middle of a transfer needs its CallManager.")
