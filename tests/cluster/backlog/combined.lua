-- The first device and the one with a shared line open their lines separately, so the third such request is a later one.
-- Killing the unused CTIManager only shows that a breakpoint was reached.
local m = mark()
c:at(second, "CtiLineOpenLineReq", "freeze " .. second, { nth = 3 })
c:at("app:ivr", "DeviceServiceChanged", "kill ccm3:ctimanager", { nth = 8 })
c:kill(first)
all_arrive(m, "ccm2")
expect(c, "SDLLinkOOS", { RemoteNodeID = "3", RemoteApplicationId = "200" }, within "1s", from(m))
for _, event in ipairs { "LineOutOfService", "DeviceOutOfService", "DeviceInService", "LineInService" } do
	assert(seen(ivr, event, from(m)) == #ports, event)
end
for _, alarm in ipairs { "CtiLineOutOfService", "CtiDeviceOutofService", "CtiDeviceInService", "CtiLineInService" } do
	assert(seen(c, alarm, from(m)) == #ports, alarm)
end
call_gets("6003", "ACCEPTED")

ivr:lineclose("CTIP_6001", "6001")
advance "100ms"
m = mark()
ivr:lineopen("CTIP_6001", "6001")
never(ivr, "LineInService", within "100ms", from(m))
c:thaw(second)
expect(ivr, "LineInService", { dn = "6001" }, within "5s", from(m))

say "Rehoming uses the same signals."
m = mark()
c:at(cti, "CtiLineOpenLineReq", "freeze " .. first, { nth = 3, moment = "before_sent" })
c:start(first)
all_arrive(m, "ccm1")
ivr:lineclose("CTIP_6001", "6001")
advance "100ms"
m = mark()
ivr:lineopen("CTIP_6001", "6001")
never(ivr, "LineInService", within "100ms", from(m))
c:rest { prove = true }
