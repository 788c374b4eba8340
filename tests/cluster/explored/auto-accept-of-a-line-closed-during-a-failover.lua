-- Auto-accept ends if the application closes its line while it has no CTIManager.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = { { "SEP000000000001", dn = "1001" } },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { ivr = { application = true, password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001" } } },
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
	},
}
]]
local ivr = c:app("ivr", { ctimanagers = { "ccm1" } })

ivr:open("CTIP_6001", { auto_accept = true })
advance "100ms"
c:kill "ccm1:ctimanager"
advance "100ms"
ivr:lineclose("CTIP_6001", "6001")
c:start("ccm1:ctimanager", { no_wait = true })
advance "2ms"
expect(ivr, "DeviceInService", within "1m")
advance "2s"
c:phone("1001"):call "6001"
advance "1s"
ivr:lineopen("CTIP_6001", "6001")
expect(ivr, "ExistingCall", { state = "OFFERING" }, within "1s")
