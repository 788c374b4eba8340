-- APF-04: a port was opened and closed again while its last owner's ringing call went to CFOF. The close was answered at once
-- and the open carried out afterwards, for nobody: the port stayed registered, and no application could have its media.
strict(false) -- an action that loses the race is refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g = { "ccm1" }, h = { "ccm2" } },
	pools = { p = "g", q = "h" },
	phones = { { "SEP000000000001", count = 3, dn = "1001", pool = "q" } },
	ports = { { "CTIP_6001", dn = "6001", pool = "p", cfof = "1002", cfna = "1003", ring = 60 } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" }, devices = { "CTIP_6001" } } },
}
]])
local a, b, d = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"
local one = c:app("one", { user = "ivr", ctimanagers = { "ccm3" } })
local two = c:app("two", { user = "ivr", ctimanagers = { "ccm1" } })
one:open("CTIP_6001", { media = "static" })
expect(one, "LineInService", { device = "CTIP_6001" })
local m = mark()
a:call "6001"
expect(one, "NewCall", from(m))
one:accept "CTIP_6001"
expect(a, "StationCallState", { state = "RingOut" }, from(m))
c:slow("ccm1:callmanager", "ccm2:callmanager", "1500ms")
one:close "CTIP_6001"
advance "200ms"
two:open("CTIP_6001", { media = "static" })
advance "200ms"
two:provider_close()
advance "10s"
c:slow("ccm1:callmanager", "ccm2:callmanager", "0s")
a:hangup()
settle "5s"
m = mark()
a:call "6001"
expect(d, "StationCallState", { state = "RingIn" }, within "1s", from(m), clause "APF-04")
a:hangup()
m = mark()
one:open("CTIP_6001", { media = "static" })
expect(one, "LineInService", { device = "CTIP_6001" }, from(m))
