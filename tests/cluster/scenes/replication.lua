-- Writes at stale nodes, and catch-ups that meet a busy publisher. See library.lua.
--
-- ccm1 is the publisher, and a node takes 600 ms to catch up.
local app

local function setup()
	start_cluster {
		phones = { { "SEP000000001090", dn = "1090", pool = ccm1.pool } },
		users = { a = {
			application = true, password = "a", devices = { ccm2.phone }, groups = { "Standard CTI Enabled" },
		} },
		parameters = { ["Replication Catch-Up Time"] = 6 },
	}
	-- Without these rows, each replica must generate keys of its own.
	sqlite "delete from callforwarddynamic where cfadestination is null"
	app = application("a", { ctimanagers = { "ccm1" } })
	app:open(ccm2.phone)
	advance "100ms"
end

subject {
	setup = setup,
	pause = 0,
	pause_in_check = 0,
	wait = 100,
	always = { no(note "stale"), no(note "caught_up"), no(note "not_done") },
}

local function has(at_node, query, value)
	return check(function() run(starting(value), "platform", at_node.name, "run sql " .. query) end,
		{ output(starting(value)) })
end

local function has_lamp(at_node, dn, lit)
	return has(at_node, "select ismessagewaitingon from numplan where dnorpattern = '" .. dn .. "'", lit and "t" or "f")
end

local function has_forward(at_node, dn, destination)
	return has(at_node, "select cfadestination from callforwarddynamic, numplan n " ..
		"where fknumplan = n.pkid and dnorpattern = '" .. dn .. "'", destination)
end

local function change_notice(at_node, caught_up)
	return among_others(signal("DbChangeNotify",
		{ process = "DeviceManager", program = at_node.callmanager, caught_up = caught_up }))
end

scene("A command that cannot copy the database has no effect", "REP-05", function()
	-- Only the replica of a large database needs a file.
	sqlite "create table filler as select zeroblob(5000000)"
	check(function() run_without_files("break_replication", "ccm2") end, {
		refusal(text(containing " of ccm2: Copying ", " open files.")),
	})
	check(function() c:break_replication "ccm2" end, { note("stale", "ccm2") })
	check(function()
		c:repair_replication "ccm2"
		advance "600ms"
	end, { note("caught_up", "ccm2", { at = 600 }) })
end)

scene("A transaction at the publisher delays only a node that has something to deliver", "REP-02 REP-04", function()
	check(function()
		c:lock_database()
		c:break_replication "ccm2"
		phone(ccm2.dn):forward "1003"
	end, { note("stale", "ccm2") })
	check(function()
		c:unlock_database()
		c:break_replication "ccm3"
		phone(ccm2.dn):forward "1001"
		app:mwi_on(ccm2.phone, "1001")
	end, { note("stale", "ccm3") })
	has_lamp(ccm2, "1001", true)
	has_lamp(ccm3, "1001", false)

	check(function()
		sqlite "begin"
		c:repair_replication "ccm3"
		advance "600ms"
	end, { note("caught_up", "ccm3", { at = 600 }) })
	check(function()
		c:repair_replication "ccm2"
		advance "870ms"
		sqlite "commit"
	end, { note("caught_up", "ccm2", { at = 900 }), change_notice(ccm2, true) })
	has_lamp(ccm1, "1001", true)
	has_forward(ccm1, "1002", "1001")
end)

scene("A superseded write is not passed on, and a catch-up outlasts a lock and a rejection", "REP-02 REP-04", function()
	check(function() phone(ccm2.dn):forward "1001" end, {})
	check(function()
		c:cut("ccm1", "ccm2")
		phone(ccm2.dn):forward "1090"
	end, { note("stale", "ccm2") })
	check(function()
		c:set_line(ccm2.phone, { cfa = "1003" })
		c:cut("ccm1", "ccm3")
	end, { note("stale", "ccm3") })
	has_forward(ccm3, "1002", "1003")
	check(function() phone(ccm3.dn):forward "1001" end, { change_notice(ccm2) })

	check(function()
		sqlite "create temp trigger t insert on callforwarddynamic begin select raise(abort, ''); end"
		c:heal("ccm1", "ccm2")
		c:heal("ccm1", "ccm3")
		advance "100ms"
		c:lock_database()
		advance "600ms"
		c:unlock_database()
		advance "170ms"
		sqlite "drop trigger t"
		advance "4s"
	end, { note("caught_up", "ccm2", { at = 900 }), note("caught_up", "ccm3", { at = 900 }) })
	has_forward(ccm1, "1003", "1001")
end)
