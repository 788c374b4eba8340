-- A login gives a phone the lines of a device profile, in one restart and after its call.
strict()
local c = cluster("hot-desks", { parameters = { ["Enforce Intra-cluster Maximum Login Time"] = true } })
local desk, sip, caller, reception = c:phone "1001", c:phone "1002", c:phone "1003", c:phone "1009"

c:talk(caller, desk)
local m = mark()
desk:login "alice"
never(desk, "StationRegisterAck", within "10s", clause "EXM-01")
caller:hangup()
expect(desk, "StationRegisterAck", within "5s", clause "EXM-01")
advance "10s"
assert(seen(desk, "StationRegisterAck", from(m)) == 1)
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
