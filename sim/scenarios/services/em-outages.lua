-- Logins while the login node, the publisher, replication or the WAN has failed.
local c = cluster("hot-desks", { sites = { branch = { pools = { { "office", srst = true } } } },
	parameters = { ["Intra-cluster Multiple Login Behavior"] = 2 } })
local desk, other, caller, reception = c:phone "1001", c:phone "1002", c:phone "1003", c:phone "1009"
local function rings(phone, number, requirement)
	advance "5s"
	caller:call(number)
	phone:wait_for_state("RINGING", clause(requirement))
	caller:hangup()
	advance "1s"
end

with_down("ccm1", { by = "power_off" }, function() -- the publisher
	desk:login "alice"
	rings(desk, "2001", "EXM-06")
	c:kill "ccm2:callmanager" -- the login service goes on
	desk:wait_for_node "ccm3"
	rings(desk, "2001", "EXM-07")
	other:login "alice" -- ends the first login
	rings(other, "2001", "EXM-03 EXM-05")
	rings(desk, "1001", "EXM-03")
end)
c:power_off "ccm2"
expect_refused(function() desk:login "bob" end, "host not found", clause "EXM-05")
assert(desk:why():find("names only ccm2"))
c:administer "add loginservice Second --nodes ccm2,ccm1"

c:break_replication "ccm3" -- where the phones are
desk:login("bob", { duration = "30m" })
advance "5s"
caller:call "2002"
caller:wait_for_state("REORDER", clause "EXM-06")
assert(c:why("2002", { from = caller }):find("device profile Bob Desk"))
caller:hangup()
c:repair_replication "ccm3"
advance "5m"
rings(desk, "2002", "EXM-06")

c:fail_wan "branch"
advance "3m"
rings(desk, "2002", "EXM-07")
expect_refused(function() desk:logout() end, "is in SRST", clause "EXM-07")
c:restore_wan "branch"
advance "25m"
rings(desk, "1001", "EXM-03") -- the time limit

c:administer "add linegroup agents 1001,1009 --distributealgorithm top_down"
c:administer "add huntlist sales main agents"
c:administer "add huntpilot 7000 sales"
desk:hunt_logout()
rings(reception, "7000", "EXM-08")
assert(c:why("7000", { from = caller }):find("logged out of hunt groups"))
rings(desk, "1001", "EXM-08")
desk:hunt_login()
rings(desk, "7000", "EXM-08")
c:rest { prove = true }
