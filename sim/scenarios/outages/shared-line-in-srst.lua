-- In SRST, a call that one phone of a shared line holds can be resumed on the other.
local c = cluster [[ return {
	nodes = { "ccm1" },
	groups = { main = { "ccm1" } },
	pools = { branch = "main" },
	sites = { branch = { pools = { { "branch", srst = true } } } },
	phones = { { "SEPA", dn = "1001" }, { "SEPB", dn = "1001" }, { "SEPC", dn = "1002" } },
} ]]
local a, b, caller = c:phone "SEPA", c:phone "SEPB", c:phone "SEPC"

c:kill "ccm1"
for _, phone in ipairs { a, b, caller } do phone:wait_for_node "branch:srst" end
advance "2s"
caller:call "1001"
a:wait_for_state "RINGING"
a:answer()
caller:wait_for_state "CONNECTED"
a:hold()
b:wait_for_state "ONHOLD"
b:resume()
b:wait_for_state("CONNECTED", clause "WAN-06")
