-- A port is at the second CallManager of its group, with a call, when the first one is back. A second application opens it through
-- another CTIManager: that asks the first one, which sends it to where the port is. Both go home with it when the call is over.
local c     = cluster "three-nodes"
local first = c:app("first", { user = "ivr", ctimanagers = { "ccm1" } })
local late  = c:app("late", { user = "ivr", ctimanagers = { "ccm3" } })
local anna  = c:phone "SEP000000000002"

local m = mark()
c:kill("ccm1", "callmanager")
first:open "CTIP_6001"
expect(first, "LineInService", { device = "CTIP_6001", node = "ccm2" })
expect(anna, "StationRegisterAck", { node = "ccm2" }, from(m))
anna:call "6001"
expect(first, "NewCall", { device = "CTIP_6001" })
first:answer "CTIP_6001"
expect(anna, "StationCallState", { state = "Connected" })
c:start("ccm1", "callmanager")
settle "5s"

m = mark()
late:open("CTIP_6001", { media = "watch" })
expect(late, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, from(m), clause "CMF-18")
never(first, "DeviceOutOfService", within "2s", from(m), clause "CMF-18")

m = mark()
anna:hangup()
for _, app in ipairs { first, late } do
	expect(app, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, from(m), clause "CMF-18")
end
