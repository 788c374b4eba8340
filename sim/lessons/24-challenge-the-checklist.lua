-- The student completes an application's configuration with the checklist and the dependency records.
lesson {
	title = "Challenge: finish the installation",
	chapter = "Challenges",
	clause = "CHK-05",
	text = "Use the configuration checklist and dependency records to get a new application working.",
	recap = [[An application needs three things from the cluster: a user that may use CTI, the right to its
		own devices, and a running CTIManager on each node that it lists. The checklist finds what is missing
		before the first caller does.]],
}

local c = cluster([[ return {
	nodes = { "ccm1", { "ccm2", ctimanager = false } },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", dn = "1001" } },
	route_points = { { "Hotline", dn = "5001" }, { "Service", dn = "5000" } },
	users = { hotline = { application = true, password = "hotline" } },
} ]], { virtual = true })
local caller = c:phone "1001"
local hotline
expect(caller, "StationRegisterAck", { node = "ccm1" })

-- Lets the cluster recover, and calls 5000. Returns whether the application is offered the call.
local function call_reaches_application()
	advance "45s"
	local m = mark()
	caller:call "5000"
	advance "2s"
	return seen(hotline, "NewCall", { dn = "5000" }, from(m)) > 0
end

local checklist = { title = "CTI checklist",
	{ "1. Set the service parameters", state = "done" },
	{ "2. Add the devices", state = "done" },
	{ "3. Give them numbers", state = "done" },
	{ "4. Put them in a pool", state = "done" },
	{ "5. Give the user its devices", state = "open" },
	{ "6. Put the user in its groups", state = "open" },
	{ "7. Activate the services", state = "open" },
	{ "8. Install the application", state = "done" },
	{ "9. Start the application", state = "open" },
}

-- Records the result of a test in the checklist, and returns it.
local function tick(item, passed)
	checklist[item].state = passed and "done" or "failed"
	board(checklist)
	return passed
end

step("A new installation", [[A colleague has installed the application hotline, but has not started it. It should take the
	calls to 5000, and is set up to use ccm1, then ccm2.

	Four items of the configuration checklist are still open.]])
board(checklist)
settle "5s"
callout("5000", "Nobody takes its calls yet. Finish the checklist first.")

step("The user", "The application has its own user, with the correct password. Nobody has given that user any rights.")
board { user = "hotline" }
callout("ccm1", "The application will log in here. Its user has no group and no device.")

step("Dependency records", [[Rights are given by a device's name, not by its number. The cluster has two route points,
	Hotline and Service.

	Dependency records tell which numbers a device has.]])
board { title = "Dependency records", { "Hotline has the number 5001." }, { "Service has the number 5000." } }

step("Your repair", [[You can make three changes, after which the application starts. It must get a session and
	receive the calls to 5000, even after both programs on ccm1 crash. Compare ccm1 with ccm2.]])
board(checklist)
local device = choose("Which route point do you add to the user's Controlled Devices?", { "none", "Hotline", "Service" }, "Service")
local group = choose("Which user group does the user join?", { "none", "Standard CTI Enabled",
	"Standard CTI Allow Control of All Devices", "Standard CTI Secure Connection" }, "Standard CTI Enabled")
local last = choose("What else do you do?", { "nothing", "restart the CTIManager on ccm1",
	"make ccm2 the first CallManager of the group", "activate the CTIManager on ccm2" }, "activate the CTIManager on ccm2")
if device ~= "none" then c:associate("hotline", device) end
if group ~= "none" then c:join_group("hotline", group) end
if last:find "^restart" then
	c:restart "ccm1:ctimanager"
elseif last:find "^make" then
	c:set_group("office", "ccm2,ccm1")
	c:reset { pool = "office" }
elseif last:find "^activate" then
	c:activate("ccm2", "ctimanager")
end
advance "10s"

step("Test 1: the login", "The application starts, and tries to log in.")
local m = mark()
hotline = c:app("hotline", { ctimanagers = { "ccm1", "ccm2" } })
advance "2s"
tick(9, true)
local refused = seen(hotline, "Response", { result = "DIRECTORY_LOGIN_NOT_ALLOWED" }, from(m)) > 0
local logged_in = tick(6, not refused and seen(hotline, "ProviderInService", from(m)) > 0)
goal("The application gets a session", logged_in,
	"Item 6: every application's user must be in Standard CTI Enabled. No other group replaces it.",
	{ hint = "The password is correct, but this user is not allowed to connect to a CTIManager at all." })

step("Test 2: a call", "The application opens the route point that you gave it, if it can. Then 1001 calls 5000.")
if logged_in and device ~= "none" then hotline:open(device) end
local reached = call_reaches_application()
if logged_in then tick(5, reached) end
goal("A call to 5000 reaches the application", reached,
	"Item 5: besides a session, the user needs the route point that has 5000. The dependency records show that this is Service.",
	{ hint = "The application needs a session, and the right to open the device that has 5000. A name can mislead." })

step("Test 3: ccm1 crashes", "The caller hangs up, and both programs on ccm1 crash. Then 1001 calls 5000 again.")
caller:hangup()
settle "10s"
c:kill "ccm1"
local survived = call_reaches_application()
if reached then tick(7, survived) end
goal("Calls reach the application without ccm1", survived,
	"Item 7: the application lists ccm2 as its backup, but a CTIManager runs only where its service is activated. This test depends on test 2.",
	{ hint = "Once test 2 passes, compare the programs on the two nodes. Where can the application go without ccm1?" })
