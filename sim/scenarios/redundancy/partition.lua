-- The cluster falls into two halves, and both live: each serves with the members that it reaches, and what both reach is registered
-- twice. When they meet again the registration at the member of higher priority is the one, the other ends with its last call.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { both = { "ccm1", "ccm2" }, back = { "ccm2", "ccm1" } },
	pools = { both = "both", back = "back" },
	phones = { { "SEP000000000001", dn = "1001", pool = "both" }, { "SEP000000000002", count = 2, dn = "1002", pool = "back" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001", pool = "both" } },
	route_points = { { "CTIRP_5000", dn = "5000", pool = "both" } },
	users = {
		west = { application = true, password = "west", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001", "CTIP_6002", "CTIRP_5000" } },
		east = { application = true, password = "east", groups = { "Standard CTI Enabled" },
			devices = { "CTIP_6001", "CTIP_6002", "CTIRP_5000" } },
	},
}
]])
local anna, bert, cleo = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"
local west = c:app("west", { user = "west", ctimanagers = { "ccm1" } })
local east = c:app("east", { user = "east", ctimanagers = { "ccm2" } })

local m = mark()
for _, app in ipairs { west, east } do
	app:open("CTIRP_5000", { media = "dynamic" })
	app:open("CTIP_6001", { media = "watch" })
	expect(app, "LineInService", { device = "CTIRP_5000", node = "ccm1" }, from(m), clause "CMF-18")
	expect(app, "LineInService", { device = "CTIP_6001", node = "ccm1" }, from(m), clause "CMF-18")
end

m = mark()
c:cut("ccm1", "ccm2")
for _, device in ipairs { "CTIRP_5000", "CTIP_6001" } do
	expect(east, sequence { { "DeviceOutOfService", device = device, cause = "CALLMANAGER_FAILURE" },
	                        { "DeviceInService",    device = device, node = "ccm2" },
	                        { "LineInService",      device = device, node = "ccm2" } }, within "11s", from(m), clause "CMF-17")
end
never(west, "DeviceOutOfService", within "200ms", from(m), clause "CMF-17")

say "On each side of the partition, calls reach that side's application."
m = mark()
anna:call "5000"
expect(west, "NewCall", { device = "CTIRP_5000", calling = "1001" }, from(m), clause "CMF-17")
west:answer "CTIRP_5000"
bert:call "5000"
expect(east, "NewCall", { device = "CTIRP_5000", calling = "1002" }, from(m), clause "CMF-17")
east:answer "CTIRP_5000"
never(west, "NewCall", { calling = "1002" }, within "100ms", from(m), clause "CMF-17")
never(east, "NewCall", { calling = "1001" }, within "100ms", from(m), clause "CMF-17")
expect(anna, "MediaStreamStarted", from(m))
expect(bert, "MediaStreamStarted", from(m))

say "Each side registers the port that only it opens."
east:open "CTIP_6002"
expect(east, "LineInService", { device = "CTIP_6002", node = "ccm2" }, from(m), clause "CMF-17")
west:open "CTIP_6002"
expect(west, "LineInService", { device = "CTIP_6002", node = "ccm1" }, from(m), clause "CMF-17")

say "The partition heals."
c:slow("ccm2:callmanager", "ccm2:ctimanager", "1s") -- so that the CTIManager knows of ccm1 before it loses a registration
local healed = mark()
m = healed
c:heal("ccm1", "ccm2")
expect(east, sequence { { "DeviceOutOfService", device = "CTIP_6001", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
                        { "DeviceInService",    device = "CTIP_6001", node = "ccm1" } }, from(m), clause "CMF-17 CMF-18")
never(west, "DeviceOutOfService", within "300ms", from(m), clause "CMF-17")
never(anna, "MediaStreamStopped", within "50ms", from(m), clause "CMF-17")
never(bert, "MediaStreamStopped", within "50ms", from(m), clause "CMF-17")
never(bert, "StationCallState", { state = "OnHook" }, within "50ms", from(m), clause "CMF-17")

say "New calls go to the surviving registration."
m = mark()
cleo:call "5000"
expect(west, "NewCall", { device = "CTIRP_5000", calling = "1003" }, from(m), clause "CMF-17")
never(bert, "StationCallState", { state = "OnHook" }, within "50ms", from(m), clause "CMF-17")
cleo:hangup()

say "The other registration is removed when its last call ends."
m = mark()
bert:hangup()
expect(east, sequence { { "CallClosed",         device = "CTIRP_5000" },
                        { "DeviceOutOfService", device = "CTIRP_5000", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
                        { "DeviceInService",    device = "CTIRP_5000", node = "ccm1" } }, from(m), clause "CMF-17")
never(west, "CallClosed", { calling = "1001" }, within "50ms", from(m), clause "CMF-17")
anna:hangup()

say "Each side had an application that terminated the port's media. The one that moves to the other's CallManager loses the port."
expect(east, "DeviceClosed", { device = "CTIP_6002" }, from(healed), clause "CMF-17")
never(west, "DeviceClosed", within "50ms", from(healed), clause "CMF-17")
