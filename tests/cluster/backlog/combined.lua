-- The fourth device needs nothing more from its CallManager after the response to its open.
-- Killing the unused CTIManager only shows that a breakpoint was reached.
local m = mark()
c:at(cti, "CtiDeviceOpenDeviceRes", "freeze " .. second, { nth = 4 })
c:at("app:ivr", "DeviceServiceChanged", "kill ccm3:ctimanager", { nth = 8 })
c:kill(first)
expect(ivr, "LineInService", { device = "CTIP_6004", node = "ccm2" }, within "1s", from(m))
c:thaw(second)
all_arrive(m, "ccm2")
expect(c, "SDLLinkOOS", { RemoteNodeID = "3", RemoteApplicationId = "200" }, within "1s", from(m))
for _, event in ipairs { "LineOutOfService", "DeviceOutOfService", "DeviceInService", "LineInService" } do
	assert(seen(ivr, event, from(m)) == #ports, event)
end
for _, alarm in ipairs { "CtiLineOutOfService", "CtiDeviceOutofService", "CtiDeviceInService", "CtiLineInService" } do
	assert(seen(c, alarm, from(m)) == #ports, alarm)
end
call_gets("6003", "ACCEPTED")

say "Rehoming uses the same signals."
m = mark()
c:at(cti, "CtiDeviceOpenDeviceRes", "freeze " .. first, { nth = 4 })
c:start(first, { no_wait = true })
expect(ivr, "LineInService", { node = "ccm1" }, times(4), within "62s", from(m))
c:thaw(first)
all_arrive(m, "ccm1")

say "A breakpoint at a replaced signal still sees that signal for every device."
m = mark()
c:at("app:ivr", "LineInService", "kill ccm4:callmanager", { nth = #ports })
c:at(cti, "CtiLineOpenLineReq", "kill ccm3:callmanager", { nth = #ports, moment = "before_sent" })
c:kill(first)
all_arrive(m, "ccm2")
for _, node in ipairs { "3", "4" } do
	expect(c, "SDLLinkOOS", { RemoteNodeID = node, RemoteApplicationId = "100" }, within "1s", from(m))
end

say "That also holds for a CTIManager that starts later."
c:kill(cti)
c:rest()
m = mark()
c:at("app:ivr", "LineInService", "kill ccm4:callmanager", { nth = #ports })
c:kill(first)
all_arrive(m, "ccm2")
expect(c, "SDLLinkOOS", { RemoteNodeID = "4", RemoteApplicationId = "100" }, within "1s", from(m))
c:rest { prove = true }
