-- WAN-06: a phone that has lost its router still polls its CallManagers.
-- With this seed, its poll is due at the moment of each new attempt to reach the router.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { branch = "g" },
	sites = { branch = { pools = { { "branch", srst = true } } } },
	phones = { { "SEP000000000003", pool = "branch", dn = "1003", sip = true } },
}
]], { seed = "61250440", speed = 20 })
local phone = c:phone "1003"

c:fail_wan "branch"
phone:wait_for_node "branch:srst"
c:restore_wan "branch"
c:term "branch:srst"
expect(phone, "SipRegisterOk", { node = "ccm1" }, within "1s")
