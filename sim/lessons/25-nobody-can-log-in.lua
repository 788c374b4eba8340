-- The node in the phones' Extension Mobility URL loses power.
lesson {
	title = "Logins after a failover",
	chapter = "Network and power failures",
	clause = "EXM-05",
	text = "What a failed node does to users who log in at their phones.",
	recap = [[Registration fails over with the CallManager group, but a login goes to a fixed URL. Users
		who are logged in stay so when that node fails, and nobody else can log in. Give the phones a second
		URL.]],
}

local c = cluster "hot-desks"
local desk, other = c:phone "1001", c:phone "1003"

step("The cast", [[With Extension Mobility, a user logs in at any phone, which then takes that user's
	lines. Every node's database records the login.

	A phone sends a login to a web address (URL), which here names ccm2. Alice logs in at 1001.]])
desk:login "alice"
settle "5s"
callout("1001", "Alice is logged in. The phone sent her login to the node in its URL.")

step("ccm2 loses power", "The phones are about to fail over to ccm3, here with shortened timers. Then Bob tries to log in at 1003.")
local login = ask("What happens?", { "Bob logs in on ccm3", "Alice stays logged in, but Bob cannot log in", "both are logged out" })
c:power_off "ccm2"
other:wait_for_node("ccm3", within "3m")
expect_refused(function() other:login "bob" end, "host not found", clause "EXM-05")
settle "5s"
reveal(login, "Alice stays logged in, but Bob cannot log in", [[Every node has Alice's login in its database.
	But a new login is a web request, and its URL does not follow the CallManager group.]],
	{ on = "caption", shows = "host not found" })
callout("1003", "Bob cannot log in. The phone has moved to ccm3, but its login URL still names ccm2.")

step("A second URL", "The administrator adds a second login service, whose URL names ccm3. Bob tries again.")
local again = ask("What happens now?", { "Bob logs in", "Bob must wait for ccm2" })
c:administer "add loginservice Second --nodes ccm3"
other:login "bob"
settle "5s"
reveal(again, "Bob logs in", "Any node can take a login. Give phones two URLs, or one that names a load balancer.",
	{ on = "1003", shows = "bob" })
callout("1003", "Bob is logged in. The second URL leads to ccm3.")
