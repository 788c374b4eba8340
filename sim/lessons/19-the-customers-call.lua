-- Calls through MGCP and H.323 gateways when their node loses power.
lesson {
	title = "Does the customer's call survive?",
	chapter = "Network and power failures",
	clause = "GWY-02",
	text = "What a failed node does to calls through MGCP and H.323 gateways.",
	recap = [[By default, an MGCP gateway preserves its calls when its node fails, and an H.323 gateway
		drops them. The MGCP gateway then registers with its backup. The H.323 gateway waits for the failed
		node on every new call.]],
}

local c = cluster([[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { first = { "ccm1", "ccm2" }, second = { "ccm2", "ccm1" } },
	pools = { gateways = "first", agents = "second" },
	phones = { { "SEP000000001001", count = 3, dn = "1001", pool = "agents" } },
	gateways = {
		{ "mgcp", protocol = "MGCP", pool = "gateways" },
		{ "h323", protocol = "H.323", pool = "gateways" },
	},
} ]], { virtual = true })
local mgcp, h323 = c:gateway "mgcp", c:gateway "h323"

step("Two customers call", [[A gateway connects the cluster to the public telephone network (PSTN).
	An MGCP gateway registers with one node, like a phone. An H.323 gateway picks a node for each call.

	Both use ccm1 first. The agents' phones are on ccm2.]])
local first, second = c:talk(mgcp, "1001"), c:talk(h323, "1002")
settle "5s"
callout("mgcp", "Two outside calls. One comes through each gateway.")

step("The node loses power", [[ccm1 is about to lose power. Audio flows directly between each gateway and
	its phone.

	By default, mgcp keeps a call until it is told to end it, and checks its node every 15 s. Each call at h323
	depends on its own connection to the node.]])
local survivors = ask("Which customers are still talking two minutes later?",
	{ "both", "only the one on mgcp", "only the one on h323", "neither" })
local gap = ask("When does mgcp take new calls again?", { "at once", "within 30 seconds", "after its call" })
c:power_off "ccm1"
callout("ccm1", "No power. Both calls were set up here.")
mgcp:wait_for_node("ccm2", within "31s", clause "GWY-01")
second:expect_dropped(within "1m", clause "GWY-06")
first:expect_preserved(within "1m", clause "GWY-02")
reveal(survivors, "only the one on mgcp", [[MGCP preserves a connected call. An H.323 call drops when
	its keepalive expires, unless preservation is configured on the gateway and in CallManager.]],
	{ on = "mgcp", shows = "still talks to 1001" })
reveal(gap, "within 30 seconds", [[By default, it registers with ccm2 after 30 seconds without a
	response. Unlike a phone, it does not wait for the end of its call.]], { on = "mgcp", shows = "on ccm2 after" })
callout("mgcp", "Its customer is still talking. The call through h323 was dropped.")

step("A third customer", [[ccm1 is still without power. A new call is about to arrive at h323, for the phone
	1003. The gateway does not remember which nodes have failed, and by default gives each 15 s to respond.]])
local delay = ask("When does 1003 ring?", { "at once", "after 15 seconds", "never" })
h323:call "1003"
never(h323, "GatewayCall", within(scaled "14s"), clause "GWY-05")
c:phone("1003"):wait_for_state("RINGING", within "10s", clause "GWY-05")
settle "5s"
reveal(delay, "after 15 seconds", [[Each call tries ccm1 first and waits for the gateway's default timeout.
	Meanwhile, the carrier can give up on the call, so many sites shorten the timeout to 3 seconds.]],
	{ on = "h323", shows = "tries ccm1 first, for up to 15 s" })
callout("h323", "The call rang only after 15 s. Each new call tries ccm1 first.")

step("The node returns", [[The third customer gives up, and ccm1 is about to boot. The first customer is
	still talking at mgcp. A return is a planned move, as it is for a port.]])
local back = ask("When does mgcp return to ccm1?", { "as soon as ccm1 is ready", "when it has no call" })
h323:hangup()
c:start "ccm1"
expect(c, "CallManagerOnline", { NodeID = "ccm1" })
never(mgcp, "GatewayRegistered", within "1m", clause "GWY-03")
mgcp:hangup()
mgcp:wait_for_node("ccm1", clause "GWY-03")
settle "5s"
reveal(back, "when it has no call", [[By default, the switchback waits until the gateway is idle. A busy
	gateway can stay on its backup all day.]],
	{ on = "caption", shows = "The call ends for mgcp. mgcp returns to ccm1" })
callout("mgcp", "Back on ccm1. It waited until its call had ended.")
