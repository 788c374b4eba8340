-- A CallManager that a phone cannot reach unregisters it as soon as it registers with a backup (PHN-08).
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1", "ccm2" } },
	pools = { p1 = "g1" },
	phones = { { "SEP000000001001", dn = "1001" } },
	parameters = {
		["Station Registration Rate"] = 0,
	},
}
]], { speed = 1 })

c:predicted("PHONE_MOVES", "watch only|watch DeviceUnregistered Reason")
c:cut("ccm1", "phones")
advance "55s"
c:predicted("PHONE_MOVES", "ccm1:callmanager * duplicateRegistration|nothing else")
c:rest({ prove = true })
