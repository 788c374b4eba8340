-- CMF-02, CMF-01: an administrator added a node and gave a group other members. The phones that came to it then were taken for lost
-- by rest(), which went by the group as the topology has it.
local c   = cluster "three-nodes"
local sep = "SEP000000000001"

c:administer "add node ccm4"
c:administer "change group devices --members ccm4,ccm2"
local m = mark()
c:reset(sep)
expect(c, "DeviceRegistered", { DeviceName = sep, NodeID = "ccm4" }, from(m), clause "CMF-02")
c:rest()
