local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2" } })
ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" })

local call = c:talk("1001", "1002")    -- returns once both are connected and audio flows
c:kill "ccm1"
expect_failover(ivr, "CTIRP_5000", "ccm2", within "10s", clause "CMF-06")
c:phone("1003"):wait_for_node "ccm2"
call:expect_preserved(within "2s", clause "CAL-02")
