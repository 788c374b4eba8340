-- CMF-18: two applications registered a port while its CallManager was down. The second was refused when the port
-- came into service, but the line that only it had open stayed open at the CallManager.
strict(false) -- an action that loses the race is refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm2" } },
	pools = { p = "g" },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { u = { password = "secret", groups = { "Standard CTI Enabled" }, devices = { "CTIP_6001" } } },
}
]])
local first  = c:app("first", { user = "u", ctimanagers = { "ccm1" } })
local second = c:app("second", { user = "u", ctimanagers = { "ccm1" } })

c:kill "ccm2:callmanager"
first:open "CTIP_6001"
expect(first, "LineOutOfService")
second:open "CTIP_6001"
expect(second, "LineOutOfService")
first:lineclose("CTIP_6001", "6001")
advance "100ms"
c:start "ccm2:callmanager"
expect(second, "DeviceClosed")
-- Otherwise the first application opens the line again, which hides the leak.
c:administer "change line CTIP_6001 1 --allowcticontrolflag f"
c:rest({ prove = true })
