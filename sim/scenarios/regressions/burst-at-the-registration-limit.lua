-- Devices that fail over at the same moment must not exceed the backup's registration limit.
local c = cluster([[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	phones = { { "SEP000000001001", count = 20, dn = "1001" } },
	ports = { { "CTIP_6001", count = 20, dn = "6001" } },
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } } },
} ]], { races = true }) -- which devices get the five places
c:administer "add parameter callmanager 'Maximum Number of Registered Devices' ccm2 5"
c:restart "ccm2:callmanager"

local ivr = c:app("ivr", { ctimanagers = { "ccm2" } })
for number = 6001, 6020 do ivr:open("CTIP_" .. number) end
expect(ivr, "DeviceInService", { node = "ccm1" }, times(20))
settle "10s"

local m = mark()
c:kill "ccm1:callmanager"
expect(c, "NumDevRegExceeded", times(35), within "10s", from(m), clause "CMF-11")
expect(c, "DeviceRegistered", times(5), from(m))
never(c, "DeviceRegistered", times(6), within "1s", from(m))
