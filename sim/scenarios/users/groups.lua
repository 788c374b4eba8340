-- A person and an application in the same user groups may the same, those who are in none but Standard CTI Enabled the same little.
-- Who is in a group and does not use what it allows lives as if he were not in it.
local c     = cluster "users"
local start = mark()
local a     = c:phone "SEP000000000001"
local b     = c:phone "SEP000000000002"
local x     = c:phone "SEP000000000021"
local y     = c:phone "SEP000000000022"
local paula = c:app("paula", { ctimanagers = { "ccm1" } })
local robot = c:app("robot", { ctimanagers = { "ccm2" } })
local peter = c:app("peter", { ctimanagers = { "ccm2" } })
local rosie = c:app("rosie", { ctimanagers = { "ccm1" } })
local mute  = { c:app("mute-1", { user = "paula", ctimanagers = { "ccm2" } }), c:app("mute-2", { user = "robot", ctimanagers = { "ccm1" } }) }
local rich, poor = { paula, robot }, { peter, rosie }

local function answered(app, fields, m, ...)
	expect(app, "Response", fields, from(m), ...)
end

local ALL = 1 + 16 + 32 + 64 -- keys, all devices, calling number, park numbers
for _, app in ipairs(rich) do
	local m = mark()
	app:capabilities()
	answered(app, { result = "SUCCESS", capabilities = ALL }, m, clause "GRP-08")
end
for _, app in ipairs(poor) do
	local m = mark()
	app:capabilities()
	answered(app, { result = "SUCCESS", capabilities = 0 }, m, clause "GRP-08")
end

say "The permission to control all devices."
for i, app in ipairs(rich) do
	local m = mark()
	app:acquire "CTIP_6002"
	expect(app, "ProviderDeviceConfigurationChanged", { device = "CTIP_6002", change = "CREATED" }, from(m), clause "GRP-04 GRP-08")
	app:open("SEP00000000000" .. i)
	expect(app, "LineInService", { device = "SEP00000000000" .. i }, from(m), clause "GRP-04 GRP-08")
end
for i, app in ipairs(poor) do
	local m = mark()
	app:acquire "CTIP_6002"
	answered(app, { result = "ACCESS_TO_DEVICE_DENIED" }, m, clause "GRP-08 SUP-01")
	m = mark()
	app:open("SEP00000000000" .. i)
	answered(app, { result = "ACCESS_TO_DEVICE_DENIED" }, m, clause "GRP-08 USR-01")
end

say "The permission to modify the calling number."
local port = c:app("port", { user = "rosie", ctimanagers = { "ccm1" } })
port:open "CTIP_6001"
expect(port, "LineInService", { device = "CTIP_6001" })
for _, app in ipairs { paula, robot, peter, rosie } do
	local may = app == paula or app == robot
	local m = mark()
	app:open("CTIP_6001", { media = "watch" })
	expect(app, "LineInService", { device = "CTIP_6001" }, from(m), clause "USR-01")
	m = mark()
	a:call "6001"
	expect(app, "NewCall", { device = "CTIP_6001" }, from(m))
	app:redirect("CTIP_6001", "1002", { calling = "9000" })
	if may then
		answered(app, { result = "SUCCESS" }, m, clause "GRP-03 GRP-08")
		expect(b, "StationCallInfo", { calling_party = "9000" }, from(m), clause "GRP-03 GRP-08")
	else
		answered(app, { result = "REDIRECT_UNAUTHORIZED_COMMAND_USAGE" }, m, clause "GRP-03 GRP-08")
	end
	a:hangup()
	expect(app, "CallClosed", { device = "CTIP_6001" }, from(m))
	m = mark()
	app:close "CTIP_6001"
	answered(app, { result = "SUCCESS" }, m)
end

say "Park monitoring and key material: permitted and requested, permitted but not requested, and not permitted."
for _, app in ipairs(rich) do
	local m = mark()
	app:filter "both"
	answered(app, { result = "SUCCESS" }, m, clause "GRP-02 GRP-05 GRP-08")
end
for _, app in ipairs(poor) do
	for _, what in ipairs { "park", "keys" } do
		local m = mark()
		app:filter(what)
		answered(app, { result = "OPERATION_NOT_ALLOWED" }, m, clause "GRP-02 GRP-05 GRP-08")
	end
end
for _, app in ipairs { paula, robot, peter, rosie, mute[1], mute[2] } do
	app:open "SEP000000000021"
	expect(app, "LineInService", { device = "SEP000000000021" })
end
local m = mark()
x:call "3002"
expect(y, "StationCallState", { state = "RingIn" }, from(m))
y:answer()
local heard = expect(x, "StationOpenReceiveChannel", from(m))
expect(x, "MediaStreamStarted", from(m))
for _, app in ipairs(rich) do
	expect(app, "StartReception", { encrypted = true, key = heard.key, salt = heard.salt }, from(m), clause "GRP-05 GRP-08")
end
for _, app in ipairs { peter, rosie } do
	expect(app, "StartReception", { encrypted = true, key = "", salt = "" }, from(m), clause "GRP-05 GRP-08")
end
for _, app in ipairs(mute) do
	expect(app, "StartReception", { encrypted = true, key = "", salt = "" }, from(m), clause "GRP-09")
end
m = mark()
x:park()
for _, app in ipairs(rich) do
	expect(app, "LineParkStatus", { dn = "7701", status = "CALLPARK", parked = "3002" }, from(m), clause "GRP-02 GRP-08")
end
for _, app in ipairs(poor) do
	never(app, "LineParkStatus", within "100ms", from(start), clause "GRP-02 GRP-08")
end
for _, app in ipairs(mute) do
	never(app, "LineParkStatus", within "1ms", from(start), clause "GRP-09")
	never(app, "ProviderDeviceConfigurationChanged", within "1ms", from(start), clause "GRP-09")
end
