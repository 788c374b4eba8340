-- A login gives a phone the lines of a device profile, in one restart and after its call.
local c = cluster("hot-desks", { virtual = true, parameters = { ["Enforce Intra-cluster Maximum Login Time"] = true } })
local desk, sip, caller, reception = c:phone "1001", c:phone "1002", c:phone "1003", c:phone "1009"

c:talk(caller, desk)
local m = mark()
desk:login "alice"
never(desk, "StationRegisterAck", within "10s", clause "EXM-01")
caller:hangup()
expect(desk, "StationRegisterAck", clause "EXM-01")
advance "10s"
assert(seen(desk, "StationRegisterAck", from(m)) == 1)
assert(c:why("alice"):find("logged%s+in%s+at"))
caller:call "2001"
desk:wait_for_state("RINGING", clause "EXM-01")
caller:hangup()

sip:login "bob" -- both profiles have 2100
advance "5s"
caller:call "2100"
desk:wait_for_state("RINGING", clause "EXM-01")
sip:wait_for_state("RINGING", clause "EXM-01")
caller:hangup()

expect_refused(function() desk:login "bob" end, "already logged in", clause "EXM-02")
expect_refused(function() caller:login "alice" end, "another phone", clause "EXM-02")
assert(caller:why():find("alice is logged in at SEP000000000001"))
expect(c, "EMRequestRefused", { UserID = "alice" }, within "1s")
expect_refused(function() caller:login "carol" end, "no such end user", clause "EXM-02")
expect_refused(function() caller:logout() end, "nobody", clause "EXM-02")
expect_refused(function() reception:login "alice" end, "not enabled", clause "EXM-02")
desk:logout()
expect_refused(function() desk:login("alice", "Bob Desk") end, "no such device profile", clause "EXM-02")

advance "5s"
caller:call "2001" -- Forward Unregistered
reception:wait_for_state("RINGING", clause "EXM-04")
caller:hangup()
c:talk(caller, "1001"):hangup()
advance "480m"
expect_refused(function() sip:logout() end, "nobody", clause "EXM-03")

c:administer "add phone SEP000000000011 --model 7911 --devicepool office --allowhotelingflag t"
c:administer "add line SEP000000000011 1 1011"
c:administer "change deviceprofile 'Alice Desk' --lines 2100,2001"
local small = c:phone "SEP000000000011"
small:login "alice" -- it has one line
advance "5s"
c:talk(caller, "2100", clause "EXM-01"):hangup()
caller:call "2001"
reception:wait_for_state("RINGING", clause "EXM-01")
assert(c:why("2001", { from = caller }):find("more%s+lines"))
caller:hangup()
small:logout()
desk:login "alice"
advance "5s"
desk:unplug()
advance "3m"
caller:call "1001"
caller:wait_for_state "REORDER"
assert(caller:why():find("alice") and not caller:why():find("due%s+to"))
c:administer "change loginservice 'Extension Mobility' --phones SEP000000000011"
caller:hangup()
c:administer "remove line SEP000000000011 1"
c:administer "remove phone SEP000000000011"
expect_refused(function() sip:login "bob" end, "not subscribed", clause "EXM-05")
c:administer "change loginservice 'Extension Mobility' --phones ''"
sip:login "bob"
c:activate("ccm2", "management")
c:freeze "ccm2:management"
expect_refused(function() sip:logout() end, "host not found", clause "EXM-05")
c:deactivate("ccm2", "management")
sip:logout()
