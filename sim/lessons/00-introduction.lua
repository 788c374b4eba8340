-- The terms that the other lessons assume.
lesson {
	title = "Introduction to the terms",
	chapter = "Basics",
	clause = "PHN-02",
	text = "How a telephone system survives the loss of a server, and how to read the map.",
	recap = [[A phone registers with the first working CallManager of its group. It fails over when that
		one fails, and rehomes when it returns. An application uses CTI to control devices, through a
		CTIManager on any node.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", count = 3, dn = "1001" } },
	route_points = { { "CTIRP_5000", dn = "5000" } },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { menu = { application = true, password = "menu", groups = { "Standard CTI Enabled" },
		devices = { "SEP000000000001", "CTIP_6001", "CTIRP_5000" } } },
} ]]
local anna, ben, cleo = c:phone "1001", c:phone "1002", c:phone "1003"
local NODES = { "ccm1", "ccm2", "ccm3" }
expect(ben, "StationRegisterAck", { node = "ccm1" })
settle "5s"

step("Nodes and phones", [[Cisco Unified Communications Manager (CUCM) is an office telephone system.
	Its servers, called nodes, are linked into one cluster.

	Each node runs a CallManager, the program that sets up calls. One node, the publisher, also holds the configuration.]])
callout("ccm1", "A node. Its CallManager sets up calls.")

step("Registration", [[A phone must register (sign in) with a CallManager, and then has that node's
	color on the map.

	Phones belong to a pool (device pool), here pool office. The numbered labels on its box are their group
	(CallManager group): the CallManagers to try, in order.]])
local q = ask("Phone 1001 is unplugged and plugged in again. Where does it register?", NODES)
c:unplug "SEP000000000001"
advance "3s"
c:plug "SEP000000000001"
expect(anna, "StationRegisterAck", { node = "ccm1" })
settle "5s"
reveal(q, "ccm1", [[The first member of the group is the primary, and the others are backups. On the map,
	the member in use is filled in, and has a wire.]], { on = "1001", shows = "on ccm1" })
callout("1001", "Registered with ccm1. That is the first node in its group.")

step("A call", [[Phone 1001 is about to call 1002. A phone knows only its own CallManager, and sends it the
	digits that are dialed.]])
q = ask("Who tells 1002 to ring?", { "phone 1001", "the CallManager on ccm1", "the CallManager on ccm2" })
anna:call "1002"
expect(ben, "StationCallState", { state = "RingIn" })
advance "2s"
ben:answer()
expect(anna, "MediaStreamStarted")
settle "5s"
reveal(q, "the CallManager on ccm1", [[Phones set up calls only through their CallManager. The audio
	then travels directly between the phones.]], { on = "caption", shows = "ccm1 tells 1002 to ring" })
callout("1002", "ccm1 has set up this call. The audio flows directly between the phones.")

step("Applications", [[Computer telephony integration (CTI) lets a program, an application, watch and
	control calls.

	It connects to a CTIManager, the second program on each node, and there opens (subscribes to) the
	devices that it needs. This application is named menu.]])
q = ask("The application menu connects to the CTIManager on ccm3. Can it open phone 1001?",
	{ "yes", "no, because 1001 is registered with ccm1" })
local menu = c:app("menu", { ctimanagers = { "ccm3" } })
menu:open "SEP000000000001"
expect(menu, "LineInService", { device = "SEP000000000001", node = "ccm1" })
settle "5s"
reveal(q, "yes", [[Links between the nodes (SDL links) connect every CTIManager to every CallManager. A
	device that the application can use is "in service".]], { on = "menu", shows = "sees 1001 on ccm1" })
callout("menu", "Connected to ccm3. It can still open a phone that is on ccm1.")

step("Ports and route points", [[Two kinds of device exist only in software. A port (CTI port), such as
	6001, is a phone on which an application takes calls. A route point, such as 5000, receives many
	calls for an application to distribute. Neither has hardware that could register it.]])
q = ask("The application opens 6001, but not 5000. On which number can it receive a call?",
	{ "5000", "6001", "both" })
anna:hangup()
menu:open "CTIP_6001"
expect(menu, "DeviceInService", { device = "CTIP_6001", node = "ccm1" })
settle "5s"
cleo:call "5000"
never(menu, "NewCall", within "2s")
cleo:hangup()
settle "5s"
cleo:call "6001"
expect(menu, "NewCall", { device = "CTIP_6001" })
settle "5s"
reveal(q, "6001", [[A port or route point is registered only while an application has it open. On the map,
	6001 now has the color of ccm1, and 5000 has none.]], { on = "6001", shows = "rings from 1003" })
callout("6001", "Open, so it rings. 5000 is not open, so nobody can call it.")

step("Failover", [[The caller hangs up, and then the CallManager on ccm1 crashes. The map marks a fault
	where it is.

	A device that loses its CallManager looks for another one. This move is a failover.]])
q = ask("Where does phone 1002 register?", NODES)
cleo:hangup()
settle "5s"
c:kill "ccm1:callmanager"
expect(ben, "StationRegisterAck", { node = "ccm2" }, clause "PHN-02")
settle "10s"
reveal(q, "ccm2", [[ccm2 is next in the group; ccm3 is running, but it is not a member. The phones stay
	in place on the map. Only their wire and color change.]], { on = "1002", shows = "on ccm2" })
callout("1002", "Failover. The phones have lost ccm1, and moved to the next node in their group.")

step("Rehoming", [[The CallManager on ccm1 is about to start again. Moving to an earlier member of the group
	is called rehoming.

	Nobody visits the phones after a repair. Each one checks the other members of its group once a minute.]])
q = ask("What does the idle phone 1002 do?",
	{ "it stays with ccm2", "it rehomes when its user restarts it", "it rehomes by itself" })
local m = mark()
c:start "ccm1:callmanager"
for _, phone in ipairs { anna, ben, cleo } do
	expect(phone, "StationRegisterAck", { node = "ccm1" }, from(m), clause "CMF-15")
end
settle "10s"
reveal(q, "it rehomes by itself", [[A phone always takes the earliest member that works, so the cluster returns to normal without help.]], { on = "1002", shows = "on ccm1" })
callout("1002", "Rehoming. ccm1 is back, and the phones have returned by themselves.")
