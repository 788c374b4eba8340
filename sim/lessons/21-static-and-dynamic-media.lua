-- The two ways in which an application terminates media.
lesson {
	title = "Static and dynamic media",
	chapter = "Basics",
	clause = "MED-03",
	text = "How an application tells the cluster where to send the audio of its calls.",
	recap = [[With static media, an application gives one address when it opens a port, and has that port
		to itself. With dynamic media, it gives an address for each call. Shared ports and route points need
		dynamic media.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	route_points = { { "CTIRP_5000", dn = "5000" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001" } },
	users = {
		menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002" } },
		spare = { application = true, password = "spare", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001", "CTIP_6002" } },
	},
} ]]
local first, second = c:phone "1001", c:phone "1002"
local STATIC, DYNAMIC = { media = "static" }, { media = "dynamic" }

step("Two ports", [[At a port, the application sends and receives the audio (media termination). It must supply
	a network address for that.

	The application menu opens 6001 with one address for all calls (static). For 6002, it will supply an address
	per call (dynamic).]])
local menu = c:app("menu", { ctimanagers = { "ccm1" } })
menu:open("CTIP_6001", STATIC)
menu:open("CTIP_6002", DYNAMIC)
expect(menu, "LineInService", times(2))
settle "5s"
callout("6001", "Static: one address for all calls. 6002 is dynamic, with an address for each call.")

step("Two calls", "1001 is about to call 6001, and 1002 to call 6002. menu answers both calls, and then does nothing more.")
local q = ask("Which call has audio?", { "both", "only the call at 6001", "only the call at 6002", "neither" })
local m = mark()
menu:media "hand"
menu:auto "answer"
first:call "6001"
second:call "6002"
expect(first, "MediaStreamStarted", clause "MED-01")
expect(menu, "DeviceCallOpenLogicalChannel", { device = "CTIP_6002" }, clause "MED-03")
never(second, "MediaStreamStarted", within "2s", from(m), clause "MED-03")
reveal(q, "only the call at 6001", [[CallManager already knows the static address. For the dynamic port, it has asked
	menu for an address, and is still waiting.]], { on = "6002", shows = "hears nothing" })
callout("6002", "No audio yet: this dynamic port has not given an address. The static port 6001 has audio.")

step("The address arrives", [[menu replies with an address for the call at 6002, and the audio starts.
	Without a reply, the call would fail.]])
menu:setrtp "CTIP_6002"
expect(second, "MediaStreamStarted", clause "MED-03")
settle "5s"
callout("6002", "The address has arrived. Now both calls have audio.")

step("A second application", [[The callers hang up. A second application, spare, wants to share the work. It tries to
	open both ports just as menu did: 6001 static, and 6002 dynamic with the same audio formats (capabilities).]])
q = ask("Which port can spare open?", { "both", "only 6001", "only 6002", "neither" })
first:hangup()
second:hangup()
settle "5s"
local spare = c:app("spare", { ctimanagers = { "ccm2" } })
expect_refused(function() spare:open("CTIP_6001", STATIC) end, "MEDIA_ALREADY_TERMINATED_STATIC", clause "MED-02")
advance "2s"
spare:open("CTIP_6002", DYNAMIC)
expect(spare, "LineInService", { device = "CTIP_6002" }, clause "MED-05")
settle "5s"
reveal(q, "only 6002", [[A static port has one address, so only one application can terminate its media. Applications
	with the same capabilities can share a dynamic port.]],
	{ on = "spare", shows = { "opening port 6001 refused", "port 6002 in service" } })
callout("6002", "Both applications share this dynamic port. The static 6001 was refused to the second.")

step("A route point", [[menu now wants to talk to both callers at once, at route point 5000. It tries to open 5000
	with static media, and with dynamic media if that is refused.]])
q = ask("Which kind of media does 5000 get?", { "dynamic", "static", "none: a route point cannot have audio" })
expect_refused(function() menu:open("CTIRP_5000", STATIC) end, clause "MED-06")
advance "2s"
menu:media "auto"
menu:open("CTIRP_5000", DYNAMIC)
expect(menu, "LineInService", { device = "CTIRP_5000" }, clause "MED-06")
for _, phone in ipairs { first, second } do
	phone:call "5000"
	expect(phone, "MediaStreamStarted", clause "RTP-04")
end
settle "5s"
reveal(q, "dynamic", "A route point has many calls at once. To keep their audio apart, each call needs its own address.",
	{ on = "5000", shows = "dynamic media" })
callout("5000", "Two calls, two addresses. A route point can have only dynamic media.")
