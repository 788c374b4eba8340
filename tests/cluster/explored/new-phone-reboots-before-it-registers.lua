-- A phone that has never registered reboots to learn its new group. It is then subject to the Station
-- Registration Rate like any other.
local c = cluster([[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g1 = { "ccm2" }, g2 = { "ccm3" } },
	pools = { p1 = "g1", p2 = "g2" },
	phones = { { "SEP000000000001", pool = "p1", dn = "1001" } },
} ]], { speed = 20 })

c:break_replication "ccm3"
c:administer "add phone SEP000000000091 --pool p2 --model 7960"
c:set_pool("p2", "g1")
advance "4s"
c:rest({ prove = true })
