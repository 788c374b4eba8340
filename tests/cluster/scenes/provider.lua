-- Providers, and the devices that their applications share: logins, heartbeats, failover to another
-- CTIManager, owners of ports and route points, rehoming, and partitions. See library.lua.
--
-- Application a has the CTIManagers `primary` and `backup`. The extended application b has only
-- `other`, and the TAPI application t begins with `primary`. Each CTIManager accepts one connection.
-- A scene begins with all providers closed.
--
-- PORT (6001) and ROUTE (5000) are in a group that begins with the nodes `home` and `second`. LEFT at
-- `home` shares the line 6002 with RIGHT at `second`. `caller` is the phone at `second`.
local a, b, t, caller
local primary, backup, other, home, second
local heartbeat, quarter -- the granted interval and a quarter of it, in milliseconds

local function closed_application(name, options)
	local app = application(name, options)
	app:provider_close()
	return app
end

local function setup(v)
	primary, backup, other = table.unpack(v.ctimanagers)
	home, second = table.unpack(v.group)
	heartbeat, quarter = 100 * v.granted_s, 25 * v.granted_s
	start_cluster {
		nodes = { "ccm1", "ccm2", "ccm3" },
		groups = { devices = { home.name, second.name, v.group[3] and v.group[3].name } },
		ports = {
			{ "PORT", dn = "6001", pool = "devices" },
			{ "LEFT", dn = "6002", pool = home.pool },
			{ "RIGHT", dn = "6002", pool = second.pool },
		},
		route_points = { { "ROUTE", dn = "5000", pool = "devices" } },
		users = { u = {
			application = true,
			password = "u",
			groups = { "Standard CTI Enabled", "Standard CTI Allow Call Park Monitoring" },
			devices = { "PORT", "LEFT", "RIGHT", "ROUTE", ccm1.phone, ccm2.phone, ccm3.phone },
		} },
		parameters = {
			["Application Heartbeat Minimum Interval"] = 4,
			["Application Heartbeat Maximum Interval"] = 12,
			["Owner Alive Timer"] = 30,
			["Maximum CTI Connections"] = 1,
			["Connection Refusal Timer"] = 1,
			["Maximum Outstanding Requests Per Provider"] = 3,
		},
	}
	local interval = v.requested_s .. "s"
	a = closed_application("a", {
		user = "u", heartbeat = interval, ctimanagers = { primary.name, backup.name }, extended = v.extended,
	})
	b = closed_application("b", { user = "u", heartbeat = interval, ctimanagers = { other.name }, extended = true })
	t = closed_application("t", { user = "u", heartbeat = interval, ctimanagers = { primary.name }, kind = "TAPI" })
	caller = phone(second.dn)
	advance "1200ms"
end

subject {
	setup = setup,
	pause = 100,
	pause_in_check = 0,
	wait = 100,
	variants = {
		{ name = "primary at home", ctimanagers = { ccm1, ccm2, ccm3 }, group = { ccm1, ccm2, ccm3 },
		  requested_s = 1, granted_s = 4, extended = false },
		{ name = "backup at home", ctimanagers = { ccm2, ccm3, ccm1 }, group = { ccm3, ccm1 },
		  requested_s = 8, granted_s = 8, extended = true },
		{ name = "other at home", ctimanagers = { ccm3, ccm1, ccm2 }, group = { ccm2, ccm3, ccm1 },
		  requested_s = 15, granted_s = 12, extended = false },
	},
}

local function both_log_in()
	a:provider_open()
	b:provider_open()
end

local function inspect_provider()
	inspect("app:a", "CtiProvider")
end

-- Logins -------------------------------------------------------------------------------------------

scene("A login is granted a heartbeat interval within the limits", "APF-01", function(v)
	check(function()
		a:provider_open()
		advance(ms(2 * heartbeat))
	end, {
		signal("ProviderOpen", { at = 0, heartbeat_s = v.requested_s }),
		event("Response", { at = 0, result = "SUCCESS", heartbeat_s = v.granted_s }),
		event("ProviderOpenCompleted", { at = 0, node = primary.number }),
		event("ProviderInService", { at = 0, node = primary.number }),
		no(event "ProviderUserChanged"),
	})
end)

scene("A wrong password is refused, and not tried at the backup", "USR-05", function()
	check(function() a:provider_open { password = "guess" } end, {
		signal("ProviderOpen", { at = 0 }),
		event("Response", { at = 0, result = "DIRECTORY_LOGIN_FAILED" }),
		signal("CtiHandlerEndedNotify", { at = 0 }),
		no(event "ProviderClosed"),
	})
end)

scene("A login with an unknown key is refused with the name of the key", "GRP-06", function()
	check(function() a:provider_open { key = "stranger" } end, {
		event("Response", { at = 0, result = "USER_NOT_AUTH_FOR_SECURITY", text = containing "stranger" }),
	})
end)

scene("A login goes on to the backup if the primary is full", "CTF-02", function()
	t:provider_open()
	check(function()
		a:provider_open()
		advance "30ms"
		inspect_provider()
	end, {
		alarm("CtiMaxConnectionReached", { at = 0 }),
		signal("CtiHandlerEndedNotify", { at = 0, rejected = true }),
		event("ProviderInService", { at = 0, node = backup.number }),
		process("CtiProvider", { state = "in service", about = ending "out 0;" }),
	})
end)

scene("A waiting provider shows that a CTIManager is full only while that is true", "CTF-02", function()
	t:provider_open()
	a:provider_open()
	c:kill(backup.ctimanager)
	check(function()
		inspect_provider()
		t:provider_close()
		advance "100ms"
		c:kill(primary.ctimanager)
		advance "3s"
		inspect_provider()
	end, {
		process("CtiProvider", { state = starting "waiting", about = ending "CONNECTIONS_REACHED;" }),
		process("CtiProvider", { state = starting "waiting", about = ending "out 0;" }),
	})
end)

scene("A login fails if the only running CTIManager is full", "CTF-02", function()
	t:provider_open()
	c:kill(backup.ctimanager)
	check(function() a:provider_open() end, {
		event("Response", { at = 0, result = "MAX_NUMBER_OF_CTI_CONNECTIONS_REACHED" }),
	})
end)

scene("A login leaves a frozen primary after the connect timeout", "CTF-02", function()
	c:freeze(primary.ctimanager)
	check(function()
		a:provider_open()
		advance "1600ms"
		c:thaw(primary.ctimanager)
	end, {
		signal("SdlConnUp", { at = 1500 }),
		event("ProviderInService", { at = 1500, node = backup.number }),
	})
end)

scene("Only the login that finds no CTIManager times out", "MGR-14", function()
	c:kill(other.ctimanager)
	check(function()
		both_log_in()
		advance "20s"
	end, {
		event("Response", { at = 0, result = "SUCCESS" }),
		event("Response", { at = 20000, result = "PROTOCOL_TIMEOUT" }),
		signal("ClientOpenTimer", { at = 20000 }),
	})
end)

scene("A login tries its list again after the retry interval", "CTF-02", function()
	c:kill(primary.ctimanager)
	c:kill(backup.ctimanager)
	check(function()
		a:provider_open()
		advance "100ms"
		inspect_provider()
		c:start(backup.ctimanager)
		advance "2900ms"
	end, {
		process("CtiProvider", { state = starting "waiting", about = ending "login unanswered;" }),
		event("ProviderInService", { at = 3000, node = backup.number }),
	})
end)

scene("A connection that is queued with its timeout is used for one login", "CTF-02", function()
	c:freeze(primary.ctimanager)
	a:provider_open()
	c:freeze "app:a"
	c:thaw(primary.ctimanager)
	advance "1400ms"
	check(function() thaw_batch "app:a" end, {
		signal("ProviderOpen", { at = 0 }),
		event("ProviderInService", { at = 0 }),
	})
end)

scene("A failed connection that is queued with its timeout skips only one CTIManager", "CTF-02", function()
	c:freeze(primary.ctimanager)
	a:provider_open()
	c:freeze "app:a"
	c:kill(primary.ctimanager)
	advance "1400ms"
	check(function() thaw_batch "app:a" end, {
		event("ProviderInService", { at = 0, node = backup.number }),
	})
end)

scene("A TAPI application cannot open a port with two lines", "MGR-11 PRT-04", function()
	c:administer "add line LEFT 2 6003"
	check(function()
		t:provider_open()
		advance "100ms"
		t:open "LEFT"
	end, {
		signal("ProviderOpen", { at = 0, kind = "TAPI" }),
		event("Response", { at = 0, result = "SUCCESS" }),
		event("Response", { at = 100, result = "OPERATION_NOT_ALLOWED" }),
	})
end)

-- The next login of a connects to the primary, which does not receive it.
local function lose_the_login()
	c:at("app:a", "SdlConnUp", "cut app:a " .. primary.ctimanager .. " --one-way")
end

scene("A login that is never answered times out", "MGR-14", function()
	c:kill(backup.ctimanager)
	lose_the_login()
	check(function()
		a:provider_open()
		advance "2s"
	end, {
		event("Response", { at = 2000, result = "TIMEOUT" }),
	})
end)

scene("A login waits for the Provider Open Time", "OVL-06", function()
	local function set_open_time(value)
		c:administer("change parameter 'Cisco CTIManager' 'Provider Open Time' --paramvalue " .. value)
		c:restart(primary.ctimanager)
	end
	set_open_time(40000)
	check(function()
		a:provider_open()
		advance "4s"
	end, {
		event("ProviderInService", { at = 4000, node = primary.number }),
	})
	set_open_time(0)
end)

scene("Requests before a login are refused, and the provider still fails over", "USR-05", function()
	c:restart(primary.ctimanager)
	lose_the_login()
	check(function()
		a:provider_open()
		advance "100ms"
		c:stray_requests(primary.ctimanager)
		advance "1900ms"
	end, {
		signal("Response", { process = "CtiProvider", at = 100, result = "PROVIDER_NOT_OPEN" }),
		maybe(signal("Response", { process = "CtiProvider", result = ending "NOT_OPEN" })),
		signal("Response", { process = "CtiProvider", at = 2000, result = "SUCCESS" }),
		signal("Response", { process = "CtiProvider", at = 2000, result = "SUCCESS" }),
		event("ProviderInService", { at = 2000, node = backup.number }),
	})
end)

-- The end of a provider ----------------------------------------------------------------------------

scene("A provider is closed when its user leaves Standard CTI Enabled", "GRP-01", function()
	a:provider_open()
	a:filter "park"
	a:open "PORT"
	check(function() c:leave_group("u", "Standard CTI Enabled") end, {
		event("ProviderClosed", { at = 0, reason = "DIRECTORY_LOGIN_NOT_ALLOWED" }),
		no(event "ProviderOutOfService"),
		signal("CtiParkMonitorReq", { at = 0, on = false }),
		alarm("DeviceUnregistered", { at = 0, DeviceName = "PORT", Reason = "deviceUnregistered" }),
	})
	c:join_group("u", "Standard CTI Enabled")
end)

scene("A silent application loses its provider and port after two intervals", "APF-02", function()
	a:provider_open()
	a:open "PORT"
	check(function()
		a:capabilities()
		advance "10ms"
		c:freeze "app:a"
		advance(ms(2 * heartbeat))
	end, {
		alarm("CtiProviderCloseHeartbeatTimeout", { at = 2 * heartbeat, LoginUserId = "u" }),
		alarm("DeviceUnregistered", { at = 2 * heartbeat }),
	})
end)

scene("An application that was declared dead fails over when it resumes", "APF-02", function()
	a:provider_open()
	a:capabilities()
	c:freeze "app:a"
	advance(ms(2 * heartbeat + 100))
	check(function() thaw_batch "app:a" end, {
		event("ProviderOutOfService", { at = 0, node = primary.number }),
		event("ProviderInService", { at = 0, node = backup.number }),
	})
end)

scene("An application that was frozen together with its CTIManager leaves it once", "MGR-13", function()
	a:provider_open()
	freeze_after("app:a", "Response")
	c:freeze(primary.ctimanager)
	check(function()
		advance(ms(10 * quarter))
		thaw_batch "app:a"
		advance(ms(quarter))
	end, {
		event("ProviderOutOfService", { node = primary.number }),
		event("ProviderInService", { node = backup.number }),
	})
end)

scene("An application counts the silence of its CTIManager from when it resumes", "MGR-13", function()
	a:provider_open()
	a:open("PORT", { dn = "0" })
	freeze_after("app:a", "ProviderDeviceConfigurationChanged")
	c:dissociate("u", "PORT")
	c:freeze(primary.ctimanager)
	advance "200ms"
	check(function()
		thaw_batch "app:a"
		advance(ms(9 * quarter))
	end, {
		event("ProviderOutOfService", { at = 2 * heartbeat, node = primary.number }),
	})
end)

scene("Missed heartbeat intervals do not add up", "APF-06", function()
	a:provider_open()
	a:capabilities()
	check(function()
		c:freeze "app:a"
		advance(ms(heartbeat))
		c:thaw "app:a"
		a:capabilities()
		advance "10ms"
		c:freeze "app:a"
		advance(ms(heartbeat + 200))
		c:thaw "app:a"
	end, {
		no(alarm "CtiProviderClosed"),
		no(event "ProviderOutOfService"),
	})
end)

scene("A provider closes in time although its CTIManager is frozen", "MGR-14", function()
	a:provider_open()
	a:open(home.phone)
	c:freeze(primary.ctimanager)
	check(function()
		a:close(home.phone)
		a:provider_close()
		advance "500ms"
	end, {
		event("Response", { at = 500, result = "SUCCESS" }),
		event("Response", { at = 500, result = "SUCCESS" }),
		event("ProviderClosed", { at = 500, reason = "SUCCESS" }),
	})
end)

scene("A provider with too many outstanding requests is closed", "MGR-14", function()
	local RESOURCE_NOT_AVAILABLE = -1932787536
	a:provider_open()
	a:open "PORT"
	c:kill(backup.ctimanager)
	c:freeze(home.callmanager)
	check(function()
		for _ = 1, 3 do
			a:forwarded "PORT"
		end
		a:capabilities()
	end, {
		alarm("CtiProviderClosed", { at = 0, Reason = RESOURCE_NOT_AVAILABLE }),
		signal("CtiHandlerEndedNotify", { at = 0, suspect_ip = POSITIVE }),
		event("ProviderOutOfService", { at = 0 }),
	})
end)

-- Reopening at another CTIManager ------------------------------------------------------------------

scene("A provider that reconnects learns what its user has gained and lost", "CTF-10", function()
	b:provider_open()
	b:open(home.phone)
	c:kill(other.ctimanager)
	c:dissociate("u", home.phone)
	c:join_group("u", "Standard CTI Allow Calling Number Modification")
	c:start(other.ctimanager)
	check(function() advance "3s" end, {
		event("ProviderUserChanged", { capabilities = 96 }),
		event("ProviderDeviceConfigurationChanged", { change = "REMOVED" }),
		event("LineClosed", { reason = "ACCESS_TO_DEVICE_DENIED" }),
		event("DeviceClosed", { reason = "ACCESS_TO_DEVICE_DENIED" }),
	})
end)

scene("A port is reopened once the old CTIManager has given up its provider", "CTF-03 MGR-04", function(v)
	local retry = 2 * heartbeat + (v.extended and 0 or 100)
	a:provider_open()
	a:open "PORT"
	check(function()
		a:capabilities()
		advance "5ms"
		c:cut("app:a", primary.ctimanager)
		advance "95ms"
		c:drop_link("app:a", primary.ctimanager, { one_way = true })
		advance(ms(2 * heartbeat))
	end, {
		event("ProviderInService", { at = 100, node = backup.number }),
		signal("ProviderGetDeviceInfo", { at = 100 }),
		event("DeviceInService", { at = retry, node = home.number }),
		signal("LineOpen", { at = retry, partition = "" }),
	})
end)

-- a fails over with the phone of `home`, and the backup freezes at the request.
local function stall_the_reopen_at(request)
	a:provider_open()
	a:open(home.phone)
	freeze_at(backup.ctimanager, request)
	c:kill(primary.ctimanager)
end

for _, case in ipairs {
	{ request = "unregister", stalled_at = "DeviceOpen", ends_with = "thaw" },
	{ request = "close", stalled_at = "DeviceOpen", ends_with = "thaw" },
	{ request = "close", stalled_at = "DeviceOpen", ends_with = "kill" },
	{ request = "lineclose", stalled_at = "LineOpen", ends_with = "thaw" },
	{ request = "lineclose", stalled_at = "LineOpen", ends_with = "kill" },
} do
	local name = ("The command %s waits for a repeated %s, and succeeds after a %s of the CTIManager")
		:format(case.request, case.stalled_at, case.ends_with)
	scene(name, "MGR-14 CTF-03", function()
		stall_the_reopen_at(case.stalled_at)
		check(function()
			if case.request == "lineclose" then
				a:lineclose(home.phone, home.dn)
			else
				a[case.request](a, home.phone)
			end
			advance "300ms"
			c[case.ends_with](c, backup.ctimanager)
		end, {
			event("Response", { at = 300, result = "SUCCESS" }),
		})
	end)
end

scene("A waiting close of a line is answered once if the device is taken away", "MGR-14", function()
	stall_the_reopen_at "LineOpen"
	a:lineclose(home.phone, home.dn)
	check(function()
		c:freeze "app:a"
		c:thaw(backup.ctimanager)
		advance "100ms"
		c:dissociate("u", home.phone)
		advance "100ms"
		c:thaw "app:a"
	end, {
		event("Response", { at = 200 }),
	})
end)

scene("A waiting close of a line succeeds if the line cannot be reopened", "CTF-10", function()
	c:administer "add line PORT 2 6003"
	a:provider_open()
	a:open("PORT", { dn = "6003" })
	c:freeze "app:a"
	c:kill(primary.ctimanager)
	c:administer "remove line PORT 2"
	freeze_at(backup.ctimanager, "LineOpen")
	c:thaw "app:a"
	check(function()
		a:lineclose("PORT", "6003")
		advance "200ms"
		c:thaw(backup.ctimanager)
	end, {
		event("Response", { at = 200, result = "SUCCESS" }),
		no(event "LineClosed"),
	})
end)

scene("A port that a rival has taken is closed four intervals after the last failover", "CTF-10 MGR-04", function()
	both_log_in()
	a:open "PORT"
	c:freeze "app:a"
	c:kill(primary.ctimanager)
	b:open "PORT"
	c:thaw "app:a"
	c:start(primary.ctimanager)
	advance(ms(heartbeat + 100))
	check(function()
		c:drop_link("app:a", backup.ctimanager)
		advance(ms(4 * heartbeat))
	end, {
		event("DeviceClosed", { at = 4 * heartbeat, reason = "MEDIA_ALREADY_TERMINATED_STATIC" }),
	})
end)

scene("A provider asks for its devices again if the database was locked", "CTF-03", function()
	a:provider_open()
	c:at(backup.ctimanager, "ProviderGetDeviceInfo", "lock_database")
	check(function()
		c:kill(primary.ctimanager)
		advance "100ms"
		c:unlock_database()
		advance(ms(2 * quarter))
	end, {
		signal("ProviderGetDeviceInfo", { at = 0 }),
		signal("ProviderGetDeviceInfo", { at = 2 * quarter }),
	})
end)

-- The owners of a port or route point --------------------------------------------------------------

scene("A port without a CTIManager stays registered for the Owner Alive Timer", "CTF-09", function()
	both_log_in()
	a:open "ROUTE"
	b:open "PORT"
	check(function()
		c:kill(other.ctimanager)
		advance "3s"
	end, {
		signal("DaRegisterReq", { at = 0, orphan = true }),
		alarm("DeviceUnregistered", { at = 3000, DeviceName = "PORT", Reason = "deviceNoResponse" }),
	})
end)

scene("A port that an extended provider only watches is out of service", "MED-07", function()
	b:provider_open()
	check(function() b:open("PORT", { media = "watch" }) end, {
		event("DeviceOutOfService", { at = 0, cause = "DEVICE_UNREGISTERED" }),
		no(event "DeviceInService"),
		no(signal "CtiPortVacantNotify"),
	})
end)

scene("Static media are refused for a port that has an owner, and for a route point", "MED-02 MED-06", function()
	both_log_in()
	a:open "PORT"
	check(function()
		b:open "PORT"
		b:open("ROUTE", { media = "static" })
	end, {
		signal("CtiOwnerCheckRes", { at = 0, registered = true }),
		signal("CtiOwnerCheckRes", { at = 0, registered = true }),
		event("Response", { at = 0, result = "MEDIA_ALREADY_TERMINATED_STATIC" }),
		event("Response", { at = 0, result = "DEVICE_REGISTRATION_FAILED_NOT_SUPPORTED_MEDIATYPE" }),
	})
end)

-- a has given up PORT, but its CTIManager is frozen and still holds the registration.
local function abandon_the_port()
	both_log_in()
	a:open "PORT"
	c:freeze(primary.ctimanager)
	a:provider_close()
end

scene("A new owner gets a port when the CTIManager of the old one fails", "CTF-09", function()
	abandon_the_port()
	check(function()
		b:open "PORT"
		advance "300ms"
		c:kill(primary.ctimanager)
	end, {
		event("DeviceInService", { at = 300, node = home.number }),
		no(signal "CtiPortVacantNotify"),
	})
end)

scene("A new owner gets a port if the old CTIManager fails while the refusal is under way", "CTF-09", function()
	abandon_the_port()
	check(function()
		c:slow(home.callmanager, other.ctimanager, "100ms")
		b:open "PORT"
		advance "150ms"
		c:kill(primary.ctimanager)
		advance "1s"
	end, {
		event("DeviceInService", { node = home.number }),
	})
end)

scene("A route point that is unregistered loses its call, but keeps its line", "APF-03", function()
	a:provider_open()
	a:open "ROUTE"
	caller:call "5000"
	a:answer "ROUTE"
	check(function() a:unregister "ROUTE" end, {
		event("CallClosed", { at = 0, device = "ROUTE" }),
		no(signal "CcLineCloseReq"),
	})
end)

scene("A route point that is registered again without media loses its call", "APF-03", function()
	a:provider_open()
	a:open "ROUTE"
	caller:call "5000"
	a:answer "ROUTE"
	check(function() a:register("ROUTE", { media = "none" }) end, {
		event("CallClosed", { at = 0, device = "ROUTE" }),
	})
end)

scene("A watcher does not keep the call of a route point that its owner closes", "APF-03", function()
	both_log_in()
	a:open "ROUTE"
	b:open("ROUTE", { media = "watch" })
	caller:call "5000"
	a:answer "ROUTE"
	check(function() a:close "ROUTE" end, {
		event("CallClosed", { at = 0, device = "ROUTE" }),
	})
end)

scene("A watcher sees a port leave service with its call when the owner closes it", "APF-03 MED-07", function()
	both_log_in()
	a:open "PORT"
	b:open("PORT", { media = "watch" })
	caller:call "6001"
	a:accept "PORT"
	check(function() a:close "PORT" end, {
		event("CallClosed", { at = 0, device = "PORT" }),
		event("DeviceOutOfService", { at = 0, device = "PORT" }),
	})
end)

scene("A new owner supplies the address that the lost owner did not", "CTF-09", function()
	both_log_in()
	b:media "hand"
	b:open("PORT", { media = "dynamic" })
	caller:call "6001"
	b:answer "PORT"
	c:kill(other.ctimanager)
	a:open("PORT", { media = "watch" })
	check(function() a:register "PORT" end, {
		event("StartReception", { at = 0, device = "PORT" }),
	})
	caller:hangup()
	b:media "auto"
end)

scene("The call of a port is preserved when the caller's CallManager fails", "CMF-04", function()
	a:provider_open()
	a:open "PORT"
	caller:call "6001"
	a:answer "PORT"
	check(function() c:kill(second.callmanager) end, {
		signal("CtiCallPreservedNotify", { at = 0, device = "PORT" }),
	})
end)

scene("A watcher's CTIManager learns that a port has lost its owner", "CTF-09", function()
	both_log_in()
	b:open "PORT"
	a:open("PORT", { media = "watch" })
	check(function() c:kill(other.ctimanager) end, {
		signal("CtiPortVacantNotify", { at = 0, vacant = true }),
	})
end)

scene("A port whose CTIManager fails during its registration ends at once", "CTF-09", function()
	b:provider_open()
	freeze_at(home.callmanager, "CcCtiInit")
	b:open "PORT"
	c:kill(other.ctimanager)
	check(function() thaw_batch(home.callmanager) end, {
		signal("CcCtiInit", { at = 0 }),
		alarm("DeviceUnregistered", { at = 0, Reason = "deviceNoResponse" }),
		no(signal "DaElsewhereInd"),
	})
end)

scene("An owner is checked once, although the rival's link breaks meanwhile", "MED-02", function()
	both_log_in()
	a:open "PORT"
	c:freeze(primary.ctimanager)
	b:open "PORT"
	check(function()
		c:drop_link(home.callmanager, other.ctimanager)
		advance "300ms"
		c:thaw(primary.ctimanager)
	end, {
		signal("CtiOwnerCheckRes", { process = "CTIDeviceLineMgr", at = 300, registered = true }),
	})
end)

scene("A port that opens learns of the call on its shared line", "CTF-03", function()
	both_log_in()
	b:open "LEFT"
	caller:call "6002"
	b:answer "LEFT"
	check(function() a:open "RIGHT" end, {
		signal("CtiRemoteCallNotify", { at = 0, state = "CONNECTED" }),
	})
end)

scene("A remote call on a shared line ends with the node that has it", "CMF-04", function()
	both_log_in()
	b:open "LEFT"
	a:open "RIGHT"
	caller:call "6002"
	b:answer "LEFT"
	check(function() c:kill(home.callmanager) end, {
		signal("CtiRemoteCallNotify", { at = 0, state = "IDLE" }),
	})
end)

scene("A shared line can still be answered if the node of the first answer fails", "CMF-04", function()
	both_log_in()
	a:open "LEFT"
	b:open "RIGHT"
	caller:call "6002"
	b:accept "RIGHT"
	freeze_after(second.callmanager, "CcConnectInd")
	a:answer "LEFT"
	c:kill(home.callmanager)
	check(function()
		thaw_batch(second.callmanager)
		advance "100ms"
		b:answer "RIGHT"
	end, {
		signal("CcTakeRej", { at = 0 }),
		event("StartReception", { at = 100, device = "RIGHT" }),
	})
end)

-- Rehoming and resets ------------------------------------------------------------------------------

-- PORT has a call at `second`, and rehomes when the caller hangs up.
local function delay_a_rehome(app)
	app:provider_open()
	c:kill(home.callmanager)
	app:open "PORT"
	caller:call "6001"
	app:answer "PORT"
	c:start(home.callmanager)
	advance "1300ms"
end

scene("A port that is closed during a rehome is released once, when the target resumes", "CMF-07", function()
	delay_a_rehome(a)
	c:freeze(home.callmanager)
	check(function()
		caller:hangup()
		advance "100ms"
		a:close "PORT"
		advance "200ms"
		c:thaw(home.callmanager)
	end, {
		signal("CcLineCloseReq", { at = 0, if_idle = true }),
		signal("CcLineCloseReq", { at = 0, if_idle = false }),
		signal("DaUnregisterReq", { at = 0, ack_node = home.number }),
		alarm("DeviceUnregistered", { at = 0, Reason = "fallbackInitiated" }),
		signal("CtiDeviceCloseDeviceRes", { at = 100 }),
		signal("CcLineEndInd", { at = 300 }),
	})
end)

scene("A close that follows a registration waits for the rehome", "CMF-07 MGR-14", function()
	delay_a_rehome(a)
	c:freeze(home.callmanager)
	check(function()
		caller:hangup()
		advance "100ms"
		a:register("PORT", { media = "dynamic" })
		advance "10ms"
		a:close "PORT"
		advance "190ms"
		c:thaw(home.callmanager)
	end, {
		among_others(signal("CtiDeviceCloseDeviceRes", { at = 300 })),
	})
end)

scene("A port that is unregistered during a rehome leaves service once, for the rehome", "CMF-07", function()
	delay_a_rehome(a)
	c:freeze(home.callmanager)
	check(function()
		caller:hangup()
		advance "100ms"
		a:unregister "PORT"
		advance "200ms"
		c:thaw(home.callmanager)
	end, {
		event("DeviceOutOfService", { at = 300, cause = "REHOME_TO_HIGHER_PRIORITY_CM" }),
	})
end)

scene("A call request that reaches the old node after a rehome is refused", "CMF-16", function()
	delay_a_rehome(a)
	c:freeze(home.callmanager)
	check(function()
		caller:hangup()
		advance "100ms"
		c:freeze(second.callmanager)
		c:thaw(home.callmanager)
		advance "100ms"
		a:call("PORT", "1001")
		advance "100ms"
		thaw_batch(second.callmanager)
	end, {
		signal("CtiLineCallInitiateRes", { at = 300, result = ending "OUT_OF_SERVICE" }),
		event("Response", { at = 300 }),
		event("DeviceInService", { at = 300, node = home.number }),
	})
end)

scene("A busy port that is closed does not rehome", "CMF-08", function()
	delay_a_rehome(a)
	check(function() a:close "PORT" end, {
		signal("DaUnregisterReq", { at = 0, ack_node = ABSENT }),
		alarm("DeviceUnregistered", { at = 0, Reason = "deviceUnregistered" }),
	})
end)

scene("A port that has lost its CTIManager does not rehome when its call ends", "CMF-08 CTF-09", function()
	delay_a_rehome(b)
	advance "3100ms"
	check(function()
		c:kill(other.ctimanager)
		advance "100ms"
		caller:hangup()
		advance "2900ms"
	end, {
		alarm("DeviceUnregistered", { at = 3000, Reason = "deviceNoResponse" }),
	})
end)

scene("A rehome completes although the two CallManagers lose their link", "CMF-07", function()
	delay_a_rehome(a)
	advance "3100ms"
	freeze_at(second.callmanager, "CcLineCloseReq")
	caller:hangup()
	check(function()
		lose_link(home.callmanager, second.callmanager)
		advance "100ms"
		thaw_batch(second.callmanager)
	end, {
		event("DeviceInService", { at = 100, node = home.number }),
	})
end)

-- b has PORT at `second`, which is frozen with a request to rehome it in its queue.
local function queue_a_rehome()
	lose_link(home.callmanager, other.ctimanager)
	b:provider_open()
	b:open "PORT"
	c:freeze(second.callmanager)
	c:heal(home.callmanager, other.ctimanager)
	advance "300ms"
end

scene("A rehome that is canceled at once leaves the port in service", "CMF-07", function()
	queue_a_rehome()
	lose_link(home.callmanager, other.ctimanager)
	check(function() thaw_batch(second.callmanager) end, {
		signal("CcLineOpenInd", { at = 0 }),
		no(event "DeviceOutOfService"),
	})
end)

scene("A rehome that is canceled and requested again closes the line once", "CMF-07", function()
	queue_a_rehome()
	c:drop_link(home.callmanager, other.ctimanager)
	advance "300ms"
	check(function() thaw_batch(second.callmanager) end, {
		signal("CcLineCloseReq", { at = 0, if_idle = true }),
		signal("CcLineCloseReq", { at = 0, if_idle = false }),
		event("DeviceInService", { at = 0, node = home.number }),
	})
end)

scene("A reset waits for a call that arrives with it", "CMF-08", function()
	a:provider_open()
	a:open "PORT"
	freeze_at(home.callmanager, "DeviceReset")
	c:reset "PORT"
	caller:call "6001"
	check(function()
		thaw_batch(home.callmanager)
		advance "300ms"
		caller:hangup()
	end, {
		event("NewCall", { at = 0, device = "PORT" }),
		event("DeviceOutOfService", { at = 300 }),
		event("DeviceInService", { at = 300, node = home.number }),
	})
end)

-- Duplicate registrations --------------------------------------------------------------------------

-- Registers PORT at `home` for a and, behind a partition, at `second` for b.
local function register_twice(in_between)
	lose_link(home.callmanager, second.callmanager)
	lose_link(home.callmanager, other.ctimanager)
	both_log_in()
	a:open "PORT"
	if in_between then in_between() end
	b:open "PORT"
end

scene("A port moves to the duplicate's node if the winner fails while the duplicate ends", "CMF-17", function()
	register_twice()
	c:kill(other.ctimanager)
	c:at(home.callmanager, "DaUnregisterInd", "kill " .. home.callmanager)
	check(function()
		c:heal(home.callmanager, second.callmanager)
		advance "500ms"
	end, {
		signal("DaDuplicateInd", { node = home.number }),
		signal("DaUnregisterReq", { ack_node = home.number }),
		event("DeviceInService", { node = second.number }),
	})
end)

scene("A registration that loses its CTIManager yields to a busy duplicate", "CMF-17", function()
	register_twice()
	caller:call "6001"
	b:answer "PORT"
	c:heal(home.callmanager, second.callmanager)
	advance "400ms"
	c:kill(backup.ctimanager)
	check(function() c:kill(primary.ctimanager) end, {
		signal("DaDuplicateInd", { at = 0, node = second.number }),
		alarm("DeviceUnregistered", { at = 0, DeviceName = "PORT" }),
	})
end)

scene("A busy duplicate stays after its call if the winner has been closed", "CMF-17", function()
	c:set_group("devices", home.name .. "," .. second.name)
	register_twice()
	caller:call "6001"
	b:answer "PORT"
	lose_link(second.callmanager, other.ctimanager)
	c:heal(home.callmanager, second.callmanager)
	advance "300ms"
	a:close "PORT"
	c:heal(second.callmanager, other.ctimanager)
	advance "400ms"
	check(function() caller:hangup() end, {
		no(alarm "DeviceUnregistered"),
	})
end)

scene("Both registrations are told of a duplicate if the pool changed between them", "CMF-17", function()
	register_twice(function() c:set_device("PORT", { pool = second.pool }) end)
	check(function()
		c:heal(home.callmanager, second.callmanager)
		advance "500ms"
	end, {
		signal("DaDuplicateInd", { node = home.number }),
		signal("DaDuplicateInd", { node = second.number }),
	})
end)

-- Changes of the configuration ---------------------------------------------------------------------

scene("A port that is taken from its user is closed with its line", "USR-04", function()
	a:provider_open()
	a:open "PORT"
	check(function() c:dissociate("u", "PORT") end, {
		event("LineClosed", { at = 0, dn = "6001", reason = "ACCESS_TO_DEVICE_DENIED" }),
		event("DeviceClosed", { at = 0, device = "PORT", reason = "ACCESS_TO_DEVICE_DENIED" }),
	})
end)

scene("A removed line is closed, and the port's other line returns", "USR-07", function()
	c:administer "add line PORT 2 6003"
	a:provider_open()
	a:open "PORT"
	check(function() c:administer "remove line PORT 2" end, {
		event("LineClosed", { at = 0, dn = "6003" }),
		no(event "DeviceClosed"),
		event("LineInService", { at = 0, dn = "6001" }),
	})
end)

scene("A node learns a forward that was set during a partition", "USR-02", function()
	lose_link(home.callmanager, second.callmanager)
	a:provider_open()
	a:open "PORT"
	a:forward("PORT", second.dn)
	check(function()
		c:heal(home.callmanager, second.callmanager)
		advance "300ms"
	end, {
		signal("DaForwardInd", { dn = "6001" }),
		maybe(signal("DaForwardInd", { dn = "6001" })),
	})
	a:forward "PORT"
end)

scene("A forward survives a failover while the database is locked", "USR-02", function()
	a:provider_open()
	a:open "PORT"
	a:forward("PORT", "5000")
	a:open "ROUTE"
	c:lock_database()
	c:kill(home.callmanager)
	check(function() caller:call "6001" end, {
		event("NewCall", { at = 0, device = "ROUTE" }),
	})
	caller:hangup()
	c:unlock_database()
	a:forward "PORT"
end)

scene("A port that registers late gets the settings that its line has by then", "USR-07", function()
	a:provider_open()
	c:cut(home.callmanager, primary.ctimanager)
	a:open "PORT"
	c:set_line("PORT", { cfb = "1001" })
	check(function() c:heal(home.callmanager, primary.ctimanager) end, {
		signal("CcConfigInd", { at = 0 }),
	})
end)

scene("Two openers follow a phone whose pool changed during a partition", "USR-07", function()
	lose_link(home.callmanager, second.callmanager)
	both_log_in()
	c:set_device(home.phone, { pool = second.pool })
	a:open(home.phone)
	b:open(home.phone)
	check(function()
		c:heal(home.callmanager, second.callmanager)
		advance "500ms"
	end, {
		signal("CtiDeviceRehomeReq", { target_node = second.number }),
		maybe(signal("CtiDeviceRehomeReq", { target_node = either(home.number, 6 - home.number - second.number) })),
		event("DeviceInService", { node = second.number }),
		event("DeviceInService", { node = second.number }),
	})
end)

scene("A phone moves to its new pool when its stale node catches up", "USR-07 REP-05", function()
	local stale = primary == ccm2 and ccm3 or ccm2
	a:provider_open()
	c:break_replication(stale.name)
	c:set_device(stale.phone, { pool = primary.pool })
	a:open(stale.phone)
	check(function()
		c:repair_replication(stale.name)
		advance "100ms"
	end, {
		event("DeviceInService", { node = primary.number }),
	})
end)

scene("A phone moves to its new pool although the database is locked at first", "USR-07", function()
	a:provider_open()
	c:set_device(home.phone, { pool = second.pool })
	c:at(home.callmanager, "CtiDeviceRehomeReq", "lock_database")
	check(function()
		a:open(home.phone)
		advance "500ms"
		c:unlock_database()
		advance "2s"
	end, {
		event("DeviceInService", { node = second.number }),
	})
end)

scene("A second opener moves a port whose pool has changed", "USR-07 CMF-18", function()
	both_log_in()
	a:open "PORT"
	c:set_device("PORT", { pool = second.pool })
	check(function() b:open("PORT", { media = "watch" }) end, {
		alarm("DeviceRegistered", { at = 0, DeviceName = "PORT" }),
		alarm("DeviceUnregistered", { at = 0, DeviceName = "PORT" }),
	})
end)
