-- No CallPartyInfoChanged is sent when a call tries its next trunk, or a shared line answers elsewhere.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { a = { "ccm1" }, b = { "ccm2" } },
	pools = { east = "a", west = "b" },
	phones = {
		{ "SEP000000000001", pool = "east", dn = "1001" },
		{ "SEP000000000002", pool = "west", dn = "1001" },
		{ "SEP000000000003", pool = "east", dn = "1003" },
	},
	sip_trunks = {
		{ "full", destinations = { "127.c.0.90" }, transport = "udp", pool = "east" },
		{ "spare", destinations = { "127.c.0.91" }, transport = "udp", pool = "east" },
	},
	route_groups = { { "rg", trunks = { "full", "spare" } } },
	route_lists = { { "pstn", route_groups = { "rg" }, group = "a" } },
	route_patterns = { { "9.XXXX", route_list = "pstn" } },
	users = { desk = { application = true, password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "SEP000000000001", "SEP000000000003" } } },
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]]
local app = c:app("desk", { ctimanagers = { "ccm1" }, extended = true })

c:outside("full", { respond = "503" })
local spare = c:outside("spare", { respond = "answer" })
app:open "SEP000000000001"
app:open "SEP000000000003"
advance "100ms"
c:phone("1003"):call "95551"
expect(spare, "OutsideCall", within "3s")
advance "1s"
c:phone("1003"):hangup()
advance "1s"
c:phone("1003"):call "1001"
advance "1s"
c:phone("SEP000000000002"):answer()
advance "1s"
c:rest({ prove = true })
