-- An unplugged SCCP phone is replaced by a SIP phone of the same name. The end of the old
-- registration must not remove the new one.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1" }, g2 = { "ccm2" } },
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002" },
	},
}
]], { speed = 10 })

c:unplug "SEP000000000001"
c:administer "remove line SEP000000000001 1"
c:administer "remove phone SEP000000000001"
c:administer "add phone SEP000000000001 --model 8845 --pool p1"
c:administer "add line SEP000000000001 1 1001"
advance "20s"
c:phone("SEP000000000002"):call "1001"
advance "1s"
c:phone("SEP000000000001"):answer()
c:rest({ prove = true })
