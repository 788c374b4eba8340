-- Every failover check, on the sites, gateways and applications of the database.
local c = cluster "./cluster.db"
local ivr = c:app("ivr", { password = "ivr", ctimanagers = { "ccm2", "ccm3" } })
ivr:open "CTIP_6101"
expect(ivr, "LineInService", { device = "CTIP_6101" }, within "5s")

-- The stored auto attendant answers, and its stored menu sends the caller to 1002.
local caller, agent = c:phone "1001", c:phone "1002"
c:talk("1001", "5000")
caller:dial "7"
agent:wait_for_state "RINGING"
caller:hangup()
agent:wait_for_state "IDLE"

local mgcp = c:talk("hq-gw", "5551003")
local h323 = c:talk("branch-gw", "5551002")
c:kill "ccm1:callmanager"
expect_failover(ivr, "CTIP_6101", "ccm2", within "10s", clause "CMF-06")
mgcp:expect_preserved(within "5s", clause "CAL-02")
h323:expect_dropped(within "5s")
c:gateway("hq-gw"):wait_for_node "ccm2"
caller:wait_for_node "ccm2"
assert(c:node "SEPA" == "ccm2" and caller:node() == "ccm2")
assert(caller:why():find "ccm2")
mgcp:hangup()
c:phone("1003"):wait_for_state "IDLE"

-- The branch's router sends 911 to its gateway. The application at the branch loses its CTIManager.
local m = mark()
c:fail_wan "branch"
c:phone("2001"):wait_for_node("branch:srst", within "2m")
c:phone("2001"):call "911"
c:phone("2001"):wait_for_state "CONNECTED"
expect(c:app "desk", "ProviderOutOfService", from(m), within "2m")
