-- The end of one call does not silence the ringer while another call rings on the same phone.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = { { "SEP000000000001", count = 3, dn = "1001" } },
}
]]

c:phone("1001"):call "1003"
c:phone("1002"):call "1003"
advance "100ms"
c:phone("1001"):hangup()
advance "100ms"
c:rest({ prove = true })
