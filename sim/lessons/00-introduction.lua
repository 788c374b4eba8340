-- The terms that the other lessons assume.
lesson {
	title = "Introduction to the terms",
	clause = "PHN-02",
	text = [[
Cisco Unified Communications Manager (CUCM) is a telephone system for organizations. It runs on
several servers, so that calls are still possible when one fails. This lesson explains its terms
in six steps. Each ends with a question, which is then tried on a simulated system.]],
}

local function step(title, text)
	say("\n" .. title .. "\n" .. text:gsub("%s+", " "))
end

local c = cluster "three-nodes"
local anna, ben = c:phone "1001", c:phone "1002"
local NODES = { "ccm1", "ccm2", "ccm3" }
expect(ben, "StationRegisterAck", { node = "ccm1" }, within "5s")
settle "5s"

step("1. Nodes, phones and registration", [[Each server is a node, and together they are a cluster.
	Ours has the nodes ccm1, ccm2 and ccm3. Each runs a CallManager, the program that sets up calls.
	A phone has a name, such as SEP000000000001, and a line: a number, such as 1001. To make or
	receive calls, it must register (sign in) with one CallManager. It picks the first one that
	works from its CallManager group, an ordered list. Here, the group is ccm1, ccm2.]])
local q = ask("Phone 1001 is about to be unplugged and plugged in again. Where does it register?", NODES)
c:unplug "SEP000000000001"
c:plug "SEP000000000001"
expect(anna, "StationRegisterAck", { node = "ccm1" }, within "10s")
reveal(q, "ccm1", "The first member of the group is the primary, and the others are backups. " ..
	"The console draws each node as a box, with the numbers that are registered there.")

step("2. Signals and the ladder", [[Programs and phones send each other messages called signals.
	The ladder, in the console and in this lesson's report, shows them. Each column is a program
	(CM is a CallManager), and all phones share one. Each arrow is a signal from its sender to its
	receiver, with its name on the right. Time runs downward. Signals between a phone and its
	CallManager have names that begin with Station.]])
q = ask("Phone 1001 is about to call 1002. Who sends the signal that makes 1002 ring?",
	{ "phone 1001", "the CallManager on ccm1", "the CallManager on ccm2" })
anna:call "1002"
expect(ben, "StationCallState", { state = "RingIn" }, within "5s")
settle "5s"
reveal(q, "the CallManager on ccm1", "Phones never signal each other; they go through a " ..
	"CallManager. Only the audio of a call travels directly between phones.")

step("3. Applications and providers", [[An application is an outside program that watches or
	controls calls, such as a voice menu. This is called computer telephony integration (CTI). An
	application connects to a CTIManager, the second program on each node, which passes its
	requests to the CallManagers and returns events. That session is the application's provider.
	The application then opens the phones that it wants to use.]])
q = ask("The application ivr connects to the CTIManager on ccm3. Can it open phone 1001?",
	{ "yes", "no, because 1001 is registered with ccm1" })
anna:hangup()
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { device = "SEP000000000001", node = "ccm1" }, within "5s")
reveal(q, "yes", "Every CTIManager is linked to every CallManager in the cluster.")

step("4. CTI ports, route points and service", [[Phones are devices. Two other kinds exist only in
	software. A CTI port is a virtual phone on which an application takes calls. A route point is a
	number that receives many calls at once, for an application to distribute. Both register when
	an application opens them. A provider, device or line that the application can use is in
	service; otherwise it is out of service. Events such as DeviceInService report each change.]])
q = ask("ivr is about to open the port CTIP_6001 (6001), but not the route point CTIRP_5000 " ..
	"(5000). On which number can it then receive a call?", { "5000", "6001", "both" })
ivr:open "CTIP_6001"
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, within "5s")
ben:call "5000"
never(ivr, "NewCall", within "1s")
c:phone "1003":call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, within "5s")
reveal(q, "6001", "A port or route point is registered only while an application has it open.")

step("5. Failover", [[When its CallManager fails, a device registers with another one. This move is
	a failover. The device is out of service until it has registered again.]])
q = ask("The CallManager on ccm1 is about to be killed. Where does phone 1002 register?", NODES)
ben:hangup()
c:phone "1003":hangup()
settle "5s"
c:kill "ccm1:callmanager"
expect(ben, "StationRegisterAck", { node = "ccm2" }, within "60s", clause "PHN-02")
settle "10s"
reveal(q, "ccm2", "ccm2 is next in the group. ccm3 is running, but it is not a member.")

step("6. Rehoming", [[A device prefers the CallManagers that come earlier in its group. Returning to
	one of them after it has recovered is called rehoming.]])
q = ask("The CallManager on ccm1 is about to be started. What does the idle phone 1002 do?",
	{ "it stays with ccm2", "it rehomes when its user restarts it", "it rehomes by itself" })
c:start "ccm1:callmanager"
expect(ben, "StationRegisterAck", { node = "ccm1" }, within "60s", clause "CMF-15")
reveal(q, "it rehomes by itself", "The cluster returns to its normal state without help. " ..
	"Lesson 1 shows what an application sees during a failover.")
