-- The console records a topology's text as it is, and most begin with a comment.
local c = cluster [[
-- See sim/topologies/three-nodes.lua.
local nodes = { "ccm1", "ccm2" }
return {
	nodes = nodes,
	groups = { all = nodes },
	pools = { all = "all" },
	phones = { { "SEP000000000001", model = 7960, dn = "1001" } },
}]]

c:kill "ccm1"
c:phone("1001"):wait_for_node "ccm2"
