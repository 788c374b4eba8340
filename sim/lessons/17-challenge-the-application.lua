-- The student gives an application a backup CTIManager, and its route point a fallback.
lesson {
	title = "Challenge: keep the hotline open",
	chapter = "Challenges",
	clause = "CTF-01",
	text = "Repair the configuration of an application, so that its callers always reach somebody.",
	recap = [[An application needs a CTIManager that it can reach in each failure. Its callers need a
		fallback that exists without the application, both for waiting calls and for new ones.]],
}

local c = cluster([[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	sites = { remote = { nodes = { "ccm3" } } },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	route_points = { { "CTIRP_5000", dn = "5000", ring = 60 } },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { hotline = { application = true, password = "hotline", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000", "CTIP_6001" } } },
	apps = { hotline = { ctimanagers = { "ccm1" } } },
} ]], { virtual = true })
local caller, operator, hotline = c:phone "1001", c:phone "1002", c:app "hotline"
local RINGS = { state = "RingIn" }

local function open_devices()
	hotline:open "CTIRP_5000"
	hotline:open "CTIP_6001"
	expect(hotline, "LineInService", { device = "CTIRP_5000" })
	settle "10s"
end

-- Lets the cluster recover, and calls the hotline. Returns whether the actor then gets the event.
local function call_reaches(actor, event, fields)
	advance "2m"
	local m = mark()
	caller:call "5000"
	advance "2s"
	return seen(actor, event, fields, from(m)) > 0
end

local function call_reaches_application()
	return call_reaches(hotline, "NewCall", { device = "CTIRP_5000" })
end

local function hang_up()
	caller:hangup()
	settle "10s"
end

step("The cast", [[Customers, such as 1001, call route point 5000. The application hotline takes their
	calls, and has port 6001 for its announcements. An operator sits at 1002.

	The application knows only one CTIManager, on ccm1.]])
open_devices()
callout("hotline", "It knows only one CTIManager. That is the one on ccm1.")

step("A weak configuration", [[The CTIManager on ccm1 crashes. Two others are running, but the next call to
	5000 reaches nobody.]])
c:kill "ccm1:ctimanager"
assert(not call_reaches_application())
callout("hotline", "Offline. Two CTIManagers are running, but it knows only the one on ccm1.")

step("Your repair", [[Calls must reach the application when ccm1 or ccm2 loses its CTIManager, even
	while the remote site is unreachable.

	If the application crashes, waiting and new calls must reach a person. 5000 can forward on no answer (CFNA),
	on failure (CFOF), or both.]])
local list = choose("Which CTIManagers does the application use?",
	{ "ccm1", "ccm2", "ccm1, then ccm2", "ccm1, then ccm3", "ccm2, then ccm1", "ccm3, then ccm2" }, "ccm1, then ccm2")
local fallback = choose("Where does 5000 forward calls that the application does not take?", { "nowhere",
	"to 6001 on no answer", "to 1002 on no answer", "to 1002 on failure", "to 1002 in both cases" }, "to 1002 in both cases")
hang_up()
c:start "ccm1:ctimanager"
advance "40s"
local number = fallback:match "%d+" or "off"
c:set_line("CTIRP_5000", {
	cfna = fallback:find "failure" and "off" or number,
	cfof = fallback:find "no answer" and "off" or number,
})
c:administer("change application hotline --ctimanagers " .. list:gsub(" then ", ""))
advance "5s"
open_devices()

step("Test 1: ccm1 and the link fail", [[The link to the remote site fails, and the CTIManager on ccm1
	crashes. Then 1001 calls 5000.]])
c:fail_wan "remote"
c:kill "ccm1:ctimanager"
local without_ccm1 = call_reaches_application()
goal("The application works without ccm1's CTIManager", without_ccm1, [[The application needs a
	second CTIManager that it can reach. With the link down, that is only the one on ccm2.]],
	{ hint = "The application found no CTIManager. Which ones are running, and on its side of the failed link?" })

step("Test 2: ccm2 fails", [[The CTIManager on ccm1 starts again, but the link is still down. Now the
	CTIManager on ccm2 crashes, and 1001 calls again.]])
hang_up()
c:start "ccm1:ctimanager"
advance "5s"
c:kill "ccm2:ctimanager"
goal("The application passes both CTIManager tests", call_reaches_application() and without_ccm1, [[Any node can
	fail, so the application needs both of the office's CTIManagers, in either order.]],
	{ hint = "You cannot know which CTIManager will fail. One setting must pass test 1 and test 2." })

step("Test 3: the application crashes", [[The link and ccm2 are repaired. 1001 calls 5000, and the application crashes
	while that call is waiting.]])
hang_up()
c:restore_wan "remote"
c:start "ccm2:ctimanager"
advance "2m"
local m = mark()
caller:call "5000"
expect(hotline, "NewCall", { device = "CTIRP_5000" }, from(m))
hotline:accept "CTIRP_5000"
expect(caller, "StationCallState", { state = "RingOut" }, from(m))
c:kill "app:hotline"
advance "3s"
local rescued = seen(operator, "StationCallState", RINGS, from(m)) > 0

step("Test 3, continued: a new call", "The caller hangs up. The application is still down, and 1001 calls once more.")
hang_up()
goal("Callers reach a person without the application", call_reaches(operator, "StationCallState", RINGS) and rescued,
	[[Forward on failure rescues only waiting calls. New calls need forward on no answer, which in Rehome can
	serve both. Forward to 1002, because port 6001 disappears with the application.]],
	{ hint = "Compare the waiting call with the new one. Also check which devices exist without the application." })
