-- Opens and closes of a port that meet races and refusals in CTIManager. See library.lua.
--
-- Applications a and b use the CTIManager of ccm1, and the extended application d that of ccm2. Port X
-- has the lines 5800 and 5801, and the group ccm1, ccm2, ccm3. Y1 to Y3 have only ccm1, and Z only ccm3.
local a, b, d

local function setup(v)
	local user = {
		application = true,
		password = "secret",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" },
	}
	start_cluster {
		nodes = { "ccm1", "ccm2", { "ccm3", ctimanager = false } },
		partitions = { "pt" },
		ports = {
			{ "X", pool = "all", lines = { { dn = "5800" }, { dn = "5801", partition = "pt" } } },
			{ "Y1", count = 3, pool = ccm1.pool, dn = "5810" },
			{ "Z", pool = ccm3.pool, dn = "5820" },
		},
		users = { a = user, b = user, d = user },
		parameters = {
			["Maximum Outstanding Opens Per CallManager"] = v.opens,
			["T301 Timer"] = 600000,
			["Database Change Poll Interval"] = 100,
		},
	}
	a = application("a", { ctimanagers = { "ccm1" }, heartbeat = "60s" })
	b = application("b", { ctimanagers = { "ccm1" }, heartbeat = "60s", extended = v.extended })
	d = application("d", { ctimanagers = { "ccm2" }, heartbeat = "60s", extended = true })
	advance "200ms"
end

local BASIC = { name = "b is basic", extended = false, opens = 1 }
local EXTENDED = { name = "b is extended", extended = true, opens = 3 }

subject { setup = setup, pause = 20, pause_in_check = 20, variants = { BASIC, EXTENDED } }

local WATCH = { media = "watch" }

local function in_service(device, at_node, app)
	return event("DeviceInService", { device = device, node = at_node.number, program = app })
end

local function out_of_service(device, cause)
	return event("DeviceOutOfService", { device = device, cause = cause })
end

-- A request of CTIManager to a CallManager, to open a device or to register its media.
local function open_request(at_node, registration)
	return signal("CtiDeviceOpenDeviceReq",
		{ process = "CTIRegistrar", program = at_node and at_node.callmanager, registration = registration })
end

local function close_request(fields)
	return signal("CtiDeviceCloseDeviceReq",
		{ process = "CTIRegistrar", application_failed = fields and fields.application_failed })
end

local no_other_service_events = { no(event "DeviceInService"), no(event "DeviceOutOfService") }

-- A member is full or lost, or reports the device at another node ----------------------------------

scene("A port that is busy at a node outside the group is retried, and found once the group has that node",
	"CMF-18 USR-07", function()
	c:set_device("X", { pool = ccm3.pool })
	advance "200ms"
	d:open("X", { auto_accept = true })
	phone(ccm3.dn):call "5800"
	c:set_device("X", { pool = ccm1.pool })
	advance "200ms"
	check(function()
		a:open("X", WATCH)
		advance "1100ms"
	end, {
		open_request(ccm1), open_request(ccm1), open_request(ccm1),
		out_of_service("X", "CALLMANAGER_FAILURE"),
		no_other_service_events,
	})
	check(function()
		a:close "X"
		c:set_device("X", { pool = "all" })
		advance "200ms"
		a:open("X", WATCH)
	end, {
		open_request(ccm1), open_request(ccm3),
		in_service("X", ccm3),
		no_other_service_events,
	})
end)

local LIMIT = "parameter callmanager 'Maximum Number of Registered Devices' ccm1"

-- ccm1 has room for its phone and one more device, until the function returns.
local function with_little_room(steps)
	c:administer("add " .. LIMIT .. " 2")
	c:restart(ccm1.callmanager)
	advance "2s"
	steps()
	c:administer("remove " .. LIMIT)
	c:restart(ccm1.callmanager)
	advance "2s"
end

scene("A port goes to the third member if the second keeps pointing to the first, which is full",
	"CMF-11 CMF-18", function()
	local search = {
		open_request(ccm1), open_request(ccm2), open_request(ccm1), open_request(ccm2), open_request(ccm3),
		in_service("X", ccm3),
		no_other_service_events,
	}
	with_little_room(function()
		d:open "X"
		c:cut(ccm1.callmanager, ccm2.callmanager)
		d:close "X"
		d:open "Y1"
		check(function() a:open "X" end, search)
		check(function() c:reset "X" end, { out_of_service "X", search })
		c:heal(ccm1.callmanager, ccm2.callmanager)
		a:close "X"
		d:close "Y1"
	end)
end)

scene("A CTIManager that has just started waits for the members that it has not reached yet", "CMF-11 CMF-10", function()
	with_little_room(function()
		a:open "Y1"
		d:provider_close()
		c:cut(ccm2.ctimanager, ccm2.callmanager)
		c:cut(ccm2.ctimanager, "ccm3")
		c:restart(ccm2.ctimanager)
		advance "200ms"
		d:provider_open()
		check(function()
			d:open "X"
			d:open "Z"
			advance "600ms"
		end, {
			out_of_service("X", "NOCALLMANAGER_AVAILABLE"),
			out_of_service("Z", "NOCALLMANAGER_AVAILABLE"),
			signal "CtiDeviceRetryTimer",
			no_other_service_events,
		})
		check(function()
			d:close "Z"
			c:heal(ccm2.ctimanager, ccm2.callmanager)
			advance "1s"
		end, {
			in_service("X", ccm2),
			no_other_service_events,
		})
		c:heal(ccm2.ctimanager, "ccm3")
		d:close "X"
		a:close "Y1"
	end)
end)

scene("A port whose node fails during a reset reopens in its new pool with its new media", "CMF-01 USR-07", function()
	a:open "Z"
	freeze_at(ccm3.callmanager, "CtiDeviceOpenDeviceReq")
	c:reset "Z"
	a:register("Z", { media = "dynamic" })
	c:set_device("Z", { pool = ccm2.pool })
	advance "200ms"
	check(function() c:kill(ccm3.callmanager) end, {
		out_of_service("Z", "NOCALLMANAGER_AVAILABLE"),
		open_request(ccm2, "DYNAMIC"),
		in_service("Z", ccm2),
	})
end)

-- A registration crosses a reset -------------------------------------------------------------------

scene("A registration that succeeds after a reset is closed once", "CMF-17", function()
	a:open("X", WATCH)
	freeze_at(ccm1.callmanager, "DeviceReset")
	c:reset "X"
	a:register "X"
	check(function() thaw_batch(ccm1.callmanager) end, { close_request { application_failed = false } })

	-- The same with a second opener.
	a:unregister "X"
	freeze_at(ccm1.callmanager, "DeviceReset")
	c:reset "X"
	a:register "X"
	b:open "X"
	check(function() thaw_batch(ccm1.callmanager) end, { close_request { application_failed = false } })
end)

-- CTIManager is frozen with a registration of a, and the notice of a reset behind it.
local function cross_a_reset()
	a:open("X", WATCH)
	freeze_at(ccm1.ctimanager, "DeviceRegister")
	a:register "X"
	c:reset "X"
	c:freeze(ccm1.callmanager)
end

scene("A registration that crosses a reset is not closed if it is requested again", "CMF-17", function()
	cross_a_reset()
	check(function()
		c:thaw(ccm1.ctimanager)
		c:thaw(ccm1.callmanager)
	end, {
		out_of_service "X",
		in_service("X", ccm1),
		no(close_request()),
	})
end)

scene("A registration that crosses a reset is closed once if the port is closed during its lookup", "CMF-17", function()
	cross_a_reset()
	freeze_at(ccm1.ctimanager, "CtiDbDeviceRes")
	c:thaw(ccm1.ctimanager)
	a:close "X"
	check(function()
		thaw_batch(ccm1.ctimanager)
		c:thaw(ccm1.callmanager)
	end, { close_request { application_failed = true } })
end)

scene("A registration that crosses a reset is closed once if only a watcher remains", "CMF-17", function()
	b:open("X", WATCH)
	cross_a_reset()
	c:thaw(ccm1.ctimanager)
	a:close "X"
	check(function() c:thaw(ccm1.callmanager) end, { close_request { application_failed = true } })
end)

-- Links and openers change while a device waits ----------------------------------------------------

scene("A port returns its turn at a CallManager that has failed meanwhile", "CMF-01", function()
	freeze_at(ccm1.ctimanager, "CmOpenTurn")
	a:open "X"
	check(function()
		c:kill(ccm1.callmanager)
		thaw_batch(ccm1.ctimanager)
	end, {
		in_service("X", ccm2),
		signal "CmOpenTurnDone", signal "CmOpenTurnDone",
		no_other_service_events,
	})
end)

scene("The media of a second opener are registered after the first has opened the port", "MED-07", function()
	freeze_at(ccm1.ctimanager, "CmWatchReq")
	a:open("X", WATCH)
	b:open "X"
	check(function() thaw_batch(ccm1.ctimanager) end, {
		open_request(nil, ABSENT),
		open_request(nil, "STATIC"),
	})
end)

scene("The second opener gets a port if the first leaves before it is open", "MED-02", function()
	freeze_at(ccm1.ctimanager, "CmWatchReq")
	b:open "X"
	a:open "X"
	b:provider_close()
	check(function() thaw_batch(ccm1.ctimanager) end, {
		open_request(ccm1),
		in_service("X", ccm1, "app:a"),
		no_other_service_events,
	})
end)

scene("A port that is closed during the lookup after a reset is not reopened", "USR-07", function()
	a:open "Z"
	c:set_device("Z", { pool = "all" })
	advance "200ms"
	freeze_at(ccm1.ctimanager, "CtiDbDeviceRes")
	c:reset "Z"
	a:close "Z"
	check(function() thaw_batch(ccm1.ctimanager) end, { no(open_request()) })
end)

scene("A port that is reset again before its lines are open returns to service once", "CMF-06", function()
	a:open "X"
	freeze_at(ccm1.ctimanager, "CtiDeviceOpenDeviceRes")
	c:reset "X"
	c:reset "X"
	check(function() thaw_batch(ccm1.ctimanager) end, { in_service("X", ccm1), no_other_service_events })
end)

-- Lines are closed, and the media of an opener are refused or change -------------------------------

scene("A line that is closed during a failover, or by its last opener, is closed at the new node", "CMF-01", function()
	local line_closed = {
		signal("CtiLineCloseLineReq", { program = ccm2.callmanager, dn = "5801", partition = "pt" }),
	}
	for _, port in ipairs { "Y1", "Y2", "Y3", "X" } do
		a:open(port)
	end
	c:freeze(ccm2.callmanager)
	c:kill(ccm1.callmanager)
	a:lineclose("X", "5801")
	check(function() c:thaw(ccm2.callmanager) end, line_closed)
	check(function()
		b:open("X", WATCH)
		b:close "X"
	end, line_closed)
end)

scene("A basic watcher makes a port active, and its media then exclude others", "MED-07 MED-02", { EXTENDED }, function()
	b:open("X", WATCH)
	check(function() a:open("X", WATCH) end, { signal("CtiPortPassiveNotify", { passive = false }) })
	a:register "X"
	b:close "X"
	check(function() b:open "X" end, {
		open_request(nil, "STATIC"),
		signal("CtiOwnerCheckRes", { process = "CTIDeviceLineMgr", registered = true }),
	})
end)

scene("A watcher is not affected when the media of another opener are refused", "MED-02", function()
	d:open "X"
	c:freeze(ccm1.callmanager)
	a:open "X"
	b:open("X", WATCH)
	check(function() c:thaw(ccm1.callmanager) end, { in_service("X", ccm1, "app:b"), no_other_service_events })

	-- Nor if that opener has left by the time of the refusal.
	check(function()
		freeze_at(ccm1.ctimanager, "CtiDeviceOpenDeviceRes")
		a:open "X"
		a:provider_close()
		thaw_batch(ccm1.ctimanager)
	end, no_other_service_events)
end)

scene("An opener that waits for another's unregistration registers once", "MED-02", function()
	b:open "X"
	c:freeze(ccm1.callmanager)
	b:unregister "X"
	a:open "X"
	check(function() c:thaw(ccm1.callmanager) end, { open_request(ccm1) })
end)

scene("An application that registers dynamic media during a call is asked for an address", "MED-08", function()
	d:media "hand"
	d:open("X", { media = "dynamic" })
	phone(ccm1.dn):call "5800"
	d:answer "X"
	a:open("X", WATCH)
	check(function() a:register("X", { media = "dynamic" }) end, {
		event("DeviceCallOpenLogicalChannel", { program = "app:a" }),
	})
	phone(ccm1.dn):hangup()
	d:media "auto"
end)
