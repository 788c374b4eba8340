-- Three nodes fail in three ways.
lesson {
	title = "Crash, hang and power loss",
	chapter = "Network and power failures",
	clause = "PWR-02",
	text = "Why the same outage lasts a second or a minute and a half, depending on how a node fails.",
	recap = [[The kind of failure decides how long an outage lasts. A crash is noticed at once, a power
		loss when a packet goes unacknowledged, and a hang only after several missed checks. Test all
		three.]],
}

local c = cluster([[ return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = { sales = { "ccm2", "ccm1" }, support = { "ccm3", "ccm1" }, billing = { "ccm4", "ccm1" } },
	pools = { sales = "sales", support = "support", billing = "billing" },
	phones = {
		{ "SEP000000000002", dn = "1002", pool = "sales" },
		{ "SEP000000000003", dn = "1003", pool = "support" },
		{ "SEP000000000004", dn = "1004", pool = "billing" },
	},
	users = {
		sales = { application = true, password = "sales", groups = { "Standard CTI Enabled" } },
		support = { application = true, password = "support", groups = { "Standard CTI Enabled" } },
		billing = { application = true, password = "billing", groups = { "Standard CTI Enabled" } },
	},
} ]], { virtual = true })

local TIMES = { "within a second", "after 20 to 55 s", "after 60 to 90 s", "after more than 5 minutes" }
local REGISTERED, CONNECTED = "StationRegisterAck", "ProviderInService"
local m

local function clients(name, n)
	return { phone = c:phone("100" .. n), app = c:app(name, { ctimanagers = { "ccm" .. n, "ccm1" } }) }
end

-- Checks that the event comes in that range of seconds after the mark m, and returns its time as text.
local function timed(label, actor, name, node, earliest, latest, requirement)
	local event = expect(actor, name, { node = node }, from(m), within(latest .. "s"), clause(requirement))
	assert(event.took >= 1000 * earliest, label .. " came too early")
	took(label, m, event)
	return string.format("%.0f s", event.took / 1000)
end

step("The cast", [[The nodes ccm2, ccm3 and ccm4 each serve one phone and one application. The backup for
	all of them is ccm1.

	As in a real system, phones and applications check on their node every 30 s (keepalive, heartbeat).]])
local sales, support, billing = clients("sales", 2), clients("support", 3), clients("billing", 4)
settle "5s"
callout("ccm1", "Everybody's backup. Each of the other nodes will fail in a different way.")

step("A crash", "Both programs on ccm2 are about to crash. The machine and its operating system keep running.")
local crash = ask("When does phone 1002 register with ccm1?", TIMES)
m = mark()
c:kill "ccm2"
timed("crash: phone", sales.phone, REGISTERED, "ccm1", 0, 1, "PHN-02")
timed("crash: application", sales.app, CONNECTED, "ccm1", 0, 3, "CTF-08")
settle "5s"
reveal(crash, TIMES[1], [[The operating system closes the connections of a dead program, so its peers know
	at once. A test that only kills programs sees this best case.]], { on = "caption", shows = { "ms later", "1002 fails over to ccm1" } })
callout("1002", "Moved within a second. A crash closes its connections, so everybody knows at once.")

step("A hang and a power loss", [[The programs on ccm3 will hang; its operating system keeps
	running. ccm4 loses power.

	A phone gives up after three unanswered checks or, in this simulator, 22 s after an unacknowledged packet. An
	application only counts silence, for at least two intervals.]])
local hang = ask("When does 1003, the phone of the hung node, register with ccm1?", TIMES)
local loss = ask("When does 1004, the phone of the node without power?", TIMES)
local apps = ask("Which applications are still waiting for their old node after 45 s?",
	{ "none", "that of the hung node", "those of the hung node and the node without power", "all" })
m = mark()
c:freeze "ccm3"
c:power_off "ccm4"
local loss_time = timed("power loss: phone", billing.phone, REGISTERED, "ccm1", 20, 55, "PHN-04")
local hang_time = timed("hang: phone", support.phone, REGISTERED, "ccm1", 60, 91, "PHN-03")
timed("hang: application", support.app, CONNECTED, "ccm1", 45, 95, "CTF-01")
local app_time = timed("power loss: application", billing.app, CONNECTED, "ccm1", 45, 95, "PWR-02")
settle "5s"
reveal(hang, TIMES[3], "It took " .. hang_time .. [[. The operating system still acknowledges every packet,
	so the phone must count three unanswered checks.]], { on = "1003", shows = "on ccm1 after" })
reveal(loss, TIMES[2], "It took " .. loss_time .. [[. A node without power closes nothing. The next
	check is not even acknowledged, and the phone gives up when its retries end. Real times vary.]],
	{ on = "1004", shows = "on ccm1 after" })
reveal(apps, "those of the hung node and the node without power", [[Both faults look the same to an
	application: silence for at least two intervals. It took ]] .. app_time .. [[. Until then, its session (provider)
	appears to work, but requests get no response.]],
	{ on = "billing", shows = { "after", "session in service on ccm1" } })
callout("1003", "A hang took " .. hang_time .. " to notice. A power loss took " .. loss_time .. " for 1004, and a crash under 1 s for 1002.")

step("The power returns", [[The node ccm4 is about to be switched on again.

	This simulator is set to start it like a large server. The hardware check, the operating system and the database each take minutes, and CallManager comes last.]])
local back = ask("With these settings, when does phone 1004 return to ccm4?", TIMES)
m = mark()
c:start "ccm4"
local back_time = timed("power on: phone", billing.phone, REGISTERED, "ccm4", 300, 600, "PWR-04")
settle "5s"
reveal(back, TIMES[4], "It took " .. back_time .. [[. This simulator allows 5 minutes for booting and one for CallManager, which the phone finds at
	its next check. Real times vary.]], { on = "1004", shows = "on ccm4 after" })
callout("1004", "Back on ccm4 after " .. back_time .. ". The node had to boot and start its CallManager.")
