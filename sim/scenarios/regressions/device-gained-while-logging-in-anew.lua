-- USR-04: an application with one CTIManager lost the control of all devices, and logged in anew. Of a device that its user was given meanwhile
-- it was never told.
local c     = cluster "users"
local paula = c:app("paula", { ctimanagers = { "ccm1" } })

paula:open "SEP000000000001"
expect(paula, "LineInService", { device = "SEP000000000001" })
c:slow("app:paula", "ccm1:ctimanager", "1s") -- it takes that long to come back
local m = mark()
c:leave_group("paula", "Standard CTI Allow Control of All Devices")
advance "1500ms"
c:associate("paula", "SEP000000000002")
expect(paula, sequence { { "ProviderOutOfService" }, { "ProviderInService" },
                         { "ProviderDeviceConfigurationChanged", device = "SEP000000000002", change = "CREATED" } },
       within "20s", from(m), clause "USR-04")
