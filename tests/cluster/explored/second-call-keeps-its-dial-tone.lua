-- The end of one call's tone does not silence the dial tone of the next call on the same phone.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	users = { desk = { application = true, password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "SEP000000000001" } } },
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]]
local app = c:app("desk", { ctimanagers = { "ccm1" }, extended = true })

app:open "SEP000000000001"
advance "100ms"
app:call("SEP000000000001", "1002")
advance "100ms"
app:call "SEP000000000001"
advance "100ms"
c:rest({ prove = true })
