-- A scenario breaks a cluster, and says what must happen by when.
-- This cluster has the nodes ccm1 to ccm3 and the phones 1001 to 1008.
local c = cluster "three-nodes"

-- 1001 calls 1002, which answers.
local call = c:talk("1001", "1002")

-- The node crashes. To cut its power instead, write: c:power_off "ccm1"
c:kill "ccm1"

-- An idle phone fails over, and the call goes on.
c:phone("1003"):wait_for_node "ccm2"
call:expect_preserved(within "5s")

-- When the node is back, the phone returns to it.
c:start "ccm1"
c:phone("1003"):wait_for_node "ccm1"
advance "1s"
