-- Describe what this scenario tests.
--
-- Run it with `rehome run FILE --challenge`, which also checks that it fails without
-- each of its faults. In CI, add --small-bundles. See scenarios.md in the manual.

strict() -- a refused action or a warning fails the scenario

local c = cluster "three-nodes"

local app = c:app("app", { user = "ivr", ctimanagers = { "ccm1", "ccm2" } })
app:open "CTIRP_5000"
expect(app, "LineInService", { device = "CTIRP_5000" }, within "5s", clause "CMF-01")

say "A phone calls another."
local caller = c:phone "SEP000000000001" -- 1001
local call = c:talk(caller, "SEP000000000002", clause "CAL-01")

say "The CallManager of ccm1 is killed."
c:kill "ccm1:callmanager"
expect_failover(app, "CTIRP_5000", "ccm2", within "10s", clause "CMF-06")
call:expect_preserved(within "2s")

call:hangup()
caller:wait_for_node "ccm2"
c:phone("SEP000000000002"):wait_for_node "ccm2"
