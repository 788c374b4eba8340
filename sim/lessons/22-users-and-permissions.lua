-- Controlled Devices, user groups, and the super provider with its limits.
lesson {
	title = "Users and permissions",
	chapter = "Basics",
	clause = "USR-01",
	text = "Who may connect to a CTIManager, and which devices an application may open.",
	recap = [[An application's user needs the group Standard CTI Enabled to log in. It can open its
		Controlled Devices or, as a super provider, any device. The limits on open devices raise an alarm, but
		refuse nothing.]],
}

local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { office = { "ccm1", "ccm2" } }, pools = { office = "office" },
	phones = { { "SEP000000000001", count = 3, dn = "1001" } },
	users = { monitor = { application = true, password = "monitor", devices = { "SEP000000000001" } } },
	parameters = { ["Maximum Devices Per Provider"] = 2 },
} ]]
local FIRST, SECOND, THIRD = "SEP000000000001", "SEP000000000002", "SEP000000000003"
local monitor

step("A user", [[An application logs in as a person (end user) or with its own account (application user).

	Each right of a user comes from a user group, even the use of CTI as such. A list, the Controlled Devices,
	says which devices are the user's.]])
board { user = "monitor" }
settle "5s"
callout("1001", "The only device in the user's list. The user is in no group yet.")

step("Logging in", "The application monitor is about to log in to the CTIManager on ccm1, with the correct password.")
local q = ask("Does it get a session (provider)?",
	{ "yes, and it can open 1001", "yes, but it cannot open any device", "no, the login is refused" })
expect_refused(function() monitor = c:app("monitor", { ctimanagers = { "ccm1" } }) end,
	"DIRECTORY_LOGIN_NOT_ALLOWED", clause "GRP-01")
never(monitor, "ProviderInService", within "1s")
reveal(q, "no, the login is refused", [[The user of every application must be in the group Standard CTI Enabled. Other groups
	add rights, such as monitoring parked calls, changing the calling number or receiving encryption keys.]],
	{ on = "monitor", shows = "login refused" })
callout("monitor", "Login refused. Its user is not in Standard CTI Enabled.")

step("Controlled Devices", [[An administrator has added the user to Standard CTI Enabled. The application logs in again,
	and tries to open phones 1001 and 1002.]])
c:join_group("monitor", "Standard CTI Enabled")
advance "1s"
q = ask("Which phones can it open?", { "only 1001", "both", "neither" })
monitor:provider_open()
expect(monitor, "ProviderInService", clause "GRP-01")
monitor:open(FIRST)
expect(monitor, "LineInService", { device = FIRST }, clause "USR-01")
expect_refused(function() monitor:open(SECOND) end, "ACCESS_TO_DEVICE_DENIED", clause "USR-01")
settle "5s"
reveal(q, "only 1001", "The group only allows the login. The Controlled Devices decide what the application can open.",
	{ on = "monitor", shows = { "phone 1001 in service", "opening phone 1002 refused" } })
callout("1002", "Refused. It is not among the user's Controlled Devices.")

step("A super provider", [[The user also joins Standard CTI Allow Control of All Devices, which makes the application a
	super provider. Its Controlled Devices still list only 1001. It asks for 1002 again.]])
q = ask("What happens to the request for 1002?",
	{ "it is refused again", "1002 opens, and 1001 stays open", "1002 opens in place of 1001" })
local m = mark()
c:join_group("monitor", "Standard CTI Allow Control of All Devices")
expect(monitor, "ProviderUserChanged")
monitor:acquire(SECOND)
monitor:open(SECOND)
expect(monitor, "LineInService", { device = SECOND }, clause "SUP-01")
never(monitor, "DeviceClosed", within "1s", from(m))
reveal(q, "1002 opens, and 1001 stays open", [[A super provider can take any controllable device, whatever its list says.
	Its user should therefore also be in Standard CTI Secure Connection, which requires encryption.]],
	{ on = "monitor", shows = "sees 1001 on ccm1, 1002 on ccm1" })
callout("1002", "Open, although it is not in the list. The new group allows any device.")

step("The limits", [[Two independent limits help to plan capacity: by default, 2,000 devices per application (Maximum Devices Per Provider)
	and 800 per CTIManager (Maximum Devices Per Node). They watch the load; only rights decide access.

	Here, the first is 2. The application asks for
	a third phone, 1003.]])
q = ask("What happens to the request for 1003?", { "it is refused", "1003 opens in place of 1001",
	"the session is closed", "1003 opens, and all three stay in service" })
m = mark()
monitor:acquire(THIRD)
monitor:open(THIRD)
expect(monitor, "LineInService", { device = THIRD }, clause "MGR-09")
expect(c, "MaxDevicesPerProviderExceeded", from(m), clause "MGR-07")
never(monitor, "DeviceClosed", within "1s", from(m), clause "MGR-09")
reveal(q, "1003 opens, and all three stay in service", [[Exceeding either limit raises an alarm for the administrator,
	but the extra devices work.]], { on = "monitor", shows = "3 devices open" })
callout("1003", "It opens, although that exceeds the limit. The administrator only gets an alarm.")

step("Within the limit", [[The application releases 1002, and is within its limit again. By opening and releasing
	devices in batches, a super provider can work through a cluster of any size.]])
monitor:deacquire(SECOND)
expect(monitor, "jtapi.CiscoTermRemovedEv", { terminal = SECOND }, clause "SUP-02")
settle "5s"
callout("1002", "Released. Two devices are open, which is within the limit.")
