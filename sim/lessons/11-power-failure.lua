-- Both programs of a node crash at once.
lesson {
	title = "Both programs of a node crash",
	chapter = "CTIManager and application failures",
	clause = "CTF-08",
	text = "What an application sees when it loses its CTIManager and its CallManager together.",
	recap = [[When a whole node fails, an application sees only the failure of its CTIManager. It needs a
		new session before it can get its devices back. Afterwards the devices return to the node, and the
		application does not.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	route_points = { { "CTIRP_5000", dn = "5000" } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000" } } },
} ]]

step("The cast", [[The application menu has a session (provider) with the CTIManager on ccm1. It opens
	route point 5000, a number whose calls it distributes, which registers with the CallManager on ccm1.

	The backup for both is ccm2.]])
local menu = c:app("menu", { ctimanagers = { "ccm1", "ccm2" } })
menu:open "CTIRP_5000"
expect(menu, "LineInService", { device = "CTIRP_5000", node = "ccm1" })
settle "5s"
callout("ccm1", "Both depend on this node. It has the application's session and the route point.")

step("Both programs crash", [[The CallManager and the CTIManager on ccm1 are about to crash together.

	An application learns about CallManagers only from its CTIManager, and reaches its devices only through a
	session.]])
local cause = ask("Which reason is given for the route point?",
	{ "its CallManager failed", "the CTIManager failed", "both, one after the other" })
local told = ask_order("In which order is the application told?",
	{ "the session is back", "the route point is back", "the route point is out of service", "the session is out of service" })
local m = mark()
c:kill "ccm1"
expect(menu, sequence {
	{ "DeviceOutOfService", device = "CTIRP_5000", cause = "CTIMANAGER_FAILURE" },
	{ "ProviderOutOfService" },
	{ "ProviderInService", node = "ccm2" },
	{ "DeviceInService", device = "CTIRP_5000", node = "ccm2" },
}, within "10s", from(m), clause "CTF-08")
never(menu, "DeviceOutOfService", { cause = "CALLMANAGER_FAILURE" }, within "1s", from(m), clause "CTF-08")
reveal(cause, "the CTIManager failed", [[The CTIManager that would have reported the CallManager's failure
	is also down, so the application sees only the loss of its CTIManager.]],
	{ on = "menu", shows = "the CTIManager failed" })
reveal(told, { "the route point is out of service", "the session is out of service", "the session is back", "the route point is back" },
	[[The application first needs a session with the backup CTIManager. Only then can it reopen the route
	point, which registers with ccm2.]],
	{ on = "menu", shows = { "route point 5000 out", "session out", "session in", "route point 5000 in" } })
callout("menu", "It sees only its CTIManager fail. The route point is lost before the session, and returns after it.")

step("The node returns", [[The application and the route point are both on ccm2. The two programs on ccm1
	are about to start again.]])
local returns = ask("What returns to ccm1?",
	{ "the application and the route point", "the route point only", "the application only", "nothing" })
m = mark()
c:start "ccm1"
expect(menu, "DeviceInService", { device = "CTIRP_5000", node = "ccm1" }, from(m), clause "CMF-07")
never(menu, "ProviderOutOfService", within "3s", from(m), clause "CTF-05")
reveal(returns, "the route point only", [[Devices return to the earliest working member of their group.
	Applications stay with their current CTIManager.]], { on = "5000", shows = "on ccm1" })
callout("5000", "The route point returns to ccm1. The application stays on ccm2.")
