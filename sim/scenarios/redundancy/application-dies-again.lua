-- Where calls go that nobody has answered when an application dies: to Call Forward On Failure; where that is empty to Call Forward No
-- Answer; where that is empty too they end, and so the caller hears. What another application has open stays there. It is started again,
-- and dies again, until it stays.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { devices = { "ccm1" } },
	pools = { devices = "devices" },
	phones = { { "SEP000000000001", count = 6, dn = "1001" } },
	ports = { { "CTIP_6001", dn = "6001", cfof = "1005", cfna = "1006", ring = 60 }, { "CTIP_6002", dn = "6002", cfna = "1006", ring = 60 },
		{ "CTIP_6003", dn = "6003", ring = 60 } },
	route_points = { { "CTIRP_5000", dn = "5000", cfof = "1005", ring = 60 } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIRP_5000" } } },
}
]])
local function phone(i) return c:phone("SEP00000000000" .. i) end
local on_failure, no_answer = phone(5), phone(6)
local ivr   = c:app("ivr", { user = "ivr", ctimanagers = { "ccm2" } })
local other = c:app("other", { user = "ivr", ctimanagers = { "ccm2" } })
local devices = { "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIRP_5000" }

local function open(app, device)
	local m = mark()
	app:open(device, { media = "dynamic" })
	expect(app, "LineInService", { device = device }, from(m))
end
for _, device in ipairs(devices) do
	open(ivr, device)
end
open(other, "CTIRP_5000")

say "The application is killed while a call rings at each device."
local m = mark()
for i, device in ipairs(devices) do
	phone(i):call(device:sub(-4))
	expect(ivr, "NewCall", { device = device }, from(m))
	ivr:accept(device)
	expect(phone(i), "StationCallState", { state = "RingOut" }, from(m))
end
m = mark()
c:kill "app:ivr"
expect(on_failure, "StationCallState", { state = "RingIn" }, within "3s", from(m), clause "APF-03")
expect(no_answer, "StationCallState", { state = "RingIn" }, within "3s", from(m), clause "APF-03")
expect(phone(3), "StationStartTone", { tone = "ReorderTone" }, within "3s", from(m), clause "APF-03")
other:answer "CTIRP_5000"
expect(phone(4), "StationCallState", { state = "Connected" }, from(m), clause "APF-03")
for i = 1, 4 do
	phone(i):hangup()
end
for _, target in ipairs { on_failure, no_answer } do
	expect(target, "StationCallState", { state = "OnHook" }, from(m))
end

for _, at in ipairs { "NewCall", "DeviceCallOpenLogicalChannel" } do
	say("The application restarts, and is killed when it receives " .. at)
	c:start "app:ivr"
	open(ivr, "CTIP_6001")
	ivr:auto "answer"
	c:crash_at("app:ivr", at)
	m = mark()
	phone(1):call "6001"
	expect(on_failure, "StationCallState", { state = "RingIn" }, from(m), clause "APF-03")
	phone(2):call "6001"
	expect(no_answer, "StationCallState", { state = "RingIn" }, from(m), clause "APF-04")
	phone(1):hangup()
	phone(2):hangup()
	expect(on_failure, "StationCallState", { state = "OnHook" }, from(m))
	expect(no_answer, "StationCallState", { state = "OnHook" }, from(m))
end

say "The application restarts and keeps running."
c:start "app:ivr"
open(ivr, "CTIP_6001")
m = mark()
phone(1):call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, from(m), clause "APF-04")
