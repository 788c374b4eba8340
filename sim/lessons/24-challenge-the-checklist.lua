-- The student completes an application's configuration with the checklist and the dependency records.
lesson {
	title = "Challenge: finish the installation",
	chapter = "Challenges",
	clause = "CHK-05",
	text = "Use the configuration checklist and dependency records to get a new application working.",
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

-- Lets the cluster recover, and calls 5000. Returns whether the application is offered the call.
local function call_reaches_application()
	advance "45s"
	local m = mark()
	caller:call "5000"
	advance "2s"
	return seen(hotline, "NewCall", { dn = "5000" }, from(m)) > 0
end

step("A failed installation", [[The new application hotline should take the calls to 5000. It is set up to use the
	CTIManager on ccm1, then the one on ccm2.

	Its password is correct, but its login is refused.]])
expect_refused(function() hotline = c:app("hotline", { ctimanagers = { "ccm1", "ccm2" } }) end,
	"DIRECTORY_LOGIN_NOT_ALLOWED", clause "GRP-01")
settle "5s"

step("The checklist", [[The CTI configuration checklist has nine steps.

	Done: (1) service parameters, (2) devices, (3) directory numbers, (4) device pools, and (8) installing the application.

	Not checked: (5) the user's Controlled Devices, (6) its user groups, (7) service activation, and (9) restarting the
	application.]])

step("Dependency records", [[The cluster has two route points, named Hotline and Service. Their dependency records list
	the directory numbers that use them. (Such records are off by default.)

	The records of Hotline list 5001. Those of Service list 5000.]])

step("Your repair", [[You can make three changes, after which the application logs in again. It must get a session and
	receive the calls to 5000, even after both programs on ccm1 crash.]])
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

step("Test 1: the login", "The application tries to log in again.")
local m = mark()
hotline:provider_open()
advance "2s"
local refused = seen(hotline, "Response", { result = "DIRECTORY_LOGIN_NOT_ALLOWED" }, from(m)) > 0
goal("The application gets a session", seen(hotline, "ProviderInService", from(m)) > 0,
	"Step 6: every application's user must be in Standard CTI Enabled. No other group replaces it.",
	{ hint = "The password is correct, but this user is not allowed to connect to a CTIManager at all." })

step("Test 2: a call", "The application opens the route point that you gave it, if it can. Then 1001 calls 5000.")
if not refused and device ~= "none" then hotline:open(device) end
goal("A call to 5000 reaches the application", call_reaches_application(),
	"Step 5: besides a session, the user needs the route point that has 5000. The dependency records show that this is Service.",
	{ hint = "The application needs a session, and the right to open the device that has 5000. A name can mislead." })

step("Test 3: ccm1 crashes", "The caller hangs up, and both programs on ccm1 crash. Then 1001 calls 5000 again.")
caller:hangup()
settle "10s"
c:kill "ccm1"
goal("Calls reach the application without ccm1", call_reaches_application(),
	"Step 7: the application lists ccm2 as its backup, but a CTIManager runs only where its service is activated. Test 2 must also pass.",
	{ hint = "Once test 2 passes, compare the programs on the two nodes. Where can the application go without ccm1?" })
