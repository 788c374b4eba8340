-- Two applications lose their CTIManager, and nothing else. Their CallManager keeps ports and route points for the owner-alive time:
-- one application opens them again through its backup, and goes on with its calls. The other one has no backup: when the time is over
-- its devices are registered nowhere, what nobody has answered goes to Call Forward On Failure, what was connected ends.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm2" } },
	pools = { devices = "devices" },
	phones = { { "SEP000000000001", count = 8, dn = "1001" } },
	ports = {
		{ "CTIP_6001", dn = "6001", cfof = "1007", cfna = "1008", ring = 60 }, { "CTIP_6002", dn = "6002", cfof = "1007" },
		{ "CTIP_6101", dn = "6101", cfof = "1007", cfna = "1008", ring = 60 }, { "CTIP_6102", dn = "6102", cfof = "1007" },
	},
	route_points = {
		{ "CTIRP_5000", dn = "5000", cfof = "1007", cfna = "1008", ring = 60 },
		{ "CTIRP_5100", dn = "5100", cfof = "1007", cfna = "1008", ring = 60 },
	},
	users = { ivr = { application = true, password = "ivr",
		groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" }, devices = {} } },
	parameters = { ["Owner Alive Timer"] = 15 },
}
]])
local function phone(i) return c:phone("SEP00000000000" .. i) end
local on_failure, no_answer = phone(7), phone(8)
-- Each has a call that rings at a port, one that rings at a route point, and one that is connected; and who calls.
local backed = { app = c:app("backed", { user = "ivr", ctimanagers = { "ccm1", "ccm3" } }),
	{ "CTIP_6001", "6001", phone(1) }, { "CTIRP_5000", "5000", phone(2) }, { "CTIP_6002", "6002", phone(3) } }
local alone = { app = c:app("alone", { user = "ivr", ctimanagers = { "ccm1" } }),
	{ "CTIP_6101", "6101", phone(4) }, { "CTIRP_5100", "5100", phone(5) }, { "CTIP_6102", "6102", phone(6) } }

local function open(of)
	local m = mark()
	for _, device in ipairs(of) do
		of.app:open(device[1])
		expect(of.app, "LineInService", { device = device[1], node = "ccm2" }, from(m))
	end
end
for _, of in ipairs { backed, alone } do
	open(of)
	for i, device in ipairs(of) do
		local name, number, caller = table.unpack(device)
		local m = mark()
		caller:call(number)
		expect(of.app, "NewCall", { device = name }, from(m))
		if i == 3 then
			of.app:answer(name)
			expect(caller, "MediaStreamStarted", from(m))
		else
			of.app:accept(name)
			expect(caller, "StationCallState", { state = "RingOut" }, from(m))
		end
	end
end

say "The CTIManager of both applications fails."
local lost = mark()
c:kill "ccm1:ctimanager"
expect(alone.app, "ProviderOutOfService", { no_backup = "true" }, within "3s", from(lost), clause "MGR-06")
for _, device in ipairs(backed) do
	expect(backed.app, "ExistingCall", { device = device[1] }, within "5s", from(lost), clause "CTF-09 CTF-03")
end
never(c, "DeviceUnregistered", within "10ms", from(lost), clause "CTF-09")
for i = 1, 6 do
	never(phone(i), "StationCallState", { state = "OnHook" }, within "10ms", from(lost), clause "CTF-07 CTF-09")
end

say "The second application's devices are not reopened."
for _, device in ipairs(alone) do
	expect(c, "DeviceUnregistered", { DeviceName = device[1], Reason = "deviceNoResponse" }, within(scaled "17s"), from(lost),
		clause "CTF-09")
end
expect(on_failure, "StationCallState", { state = "RingIn" }, times(2), from(lost), clause "CTF-09")
expect(phone(6), "StationCallState", { state = "OnHook" }, from(lost), clause "CTF-09")
never(no_answer, "StationCallState", { state = "RingIn" }, within "10ms", from(lost), clause "CTF-09")
local m = mark()
phone(6):call "5100"
expect(no_answer, "StationCallState", { state = "RingIn" }, from(m), clause "APF-04")
phone(6):hangup()

say "The first application's calls are unchanged, and it controls them again."
for i = 1, 3 do
	never(phone(i), "StationCallState", { state = "OnHook" }, within "10ms", from(lost), clause "CTF-09")
end
m = mark()
backed.app:answer "CTIP_6001"
backed.app:answer "CTIRP_5000"
backed.app:drop "CTIP_6002"
for i, state in ipairs { "Connected", "Connected", "OnHook" } do
	expect(phone(i), "StationCallState", { state = state }, from(m), clause "CTF-09")
end

say "The second application restarts with its CTIManager: its devices are open again, without calls."
c:start "ccm1:ctimanager"
m = mark()
c:restart "app:alone"
expect(alone.app, "ProviderInService", within "5s", from(m), clause "CTF-06")
open(alone)
never(alone.app, "ExistingCall", within "50ms", from(m), clause "CTF-09")
