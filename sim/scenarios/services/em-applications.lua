-- Applications see a login as one change of a phone's lines, also if it happens during a failure.
local c = cluster([[
local enabled = { "Standard CTI Enabled" }
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { main = { "ccm2", "ccm3" } },
	pools = { office = "main" },
	phones = { { "DESK1", dn = "1001", extension_mobility = true }, { "CALLER", dn = "1009" } },
	numbers = { { "2001" } },
	device_profiles = { { "Alice Desk", lines = { "2001" }, users = { "alice" } } },
	login_services = { { "Login", nodes = { "ccm1" } } },
	users = {
		alice = { password = "alice", groups = enabled },
		ben = { password = "ben", groups = enabled, devices = { "DESK1" } },
		crm = { application = true, password = "crm", groups = enabled, devices = { "Alice Desk" } },
	},
	apps = { soft = { kind = "softphone", user = "ben", ctimanagers = { "ccm1", "ccm3" }, config = { phone = "DESK1" } } },
} ]], { races = true }) -- whether a CTIManager first sees the login or the restart
local desk, caller, soft = c:phone "1001", c:phone "1009", c:app "soft"
local ben = c:app("ben", { ctimanagers = { "ccm1", "ccm3" }, extended = true })
local crm, alice = c:app("crm", { ctimanagers = { "ccm3" } }), c:app("alice", { ctimanagers = { "ccm3" } })
ben:open "DESK1"
expect(ben, "LineInService", { dn = "1001" })

local function follows(m, dn, ...)
	expect(ben, "jtapi.CiscoAddrCreatedEv", { address = dn }, within "60s", from(m), ...)
	expect(soft, "LineInService", { dn = dn }, from(m), clause "EXM-23")
	advance "5s"
	local ringing = mark()
	caller:call(dn)
	expect(soft, "Shown", { text = "1009 calls " .. dn }, from(ringing), clause "EXM-23")
	caller:hangup()
	advance "1s"
end

say "A login during a call."
c:talk(caller, desk)
local m = mark()
desk:login "alice"
for _, app in ipairs { crm, alice } do
	expect(app, "ProviderDeviceConfigurationChanged", { device = "DESK1", change = "CREATED", ["info.by_login"] = true },
		from(m), clause "EXM-22")
end
c:associate("ben", "CALLER") -- makes CTIManager read the whole list
never(ben, "jtapi.CiscoAddrRemovedEv", within "10s", from(m), clause "EXM-20")
caller:hangup()
follows(m, "2001", clause "EXM-20")
assert(seen(ben, "DeviceOutOfService", from(m)) == 1 and seen(ben, "DeviceInService", from(m)) == 1)
assert(seen(soft, "ProviderDeviceConfigurationChanged", { change = "CHANGED" }, from(m)) == 0)
crm:open "DESK1"
expect(crm, "LineInService", { dn = "2001" }, clause "EXM-22")

say "A logout while the CTIManager fails."
m = mark()
c:freeze "ccm1:ctimanager"
desk:logout()
c:kill "ccm1:ctimanager"
follows(m, "1001", clause "EXM-21")
expect(crm, "DeviceClosed", { reason = "ACCESS_TO_DEVICE_DENIED" }, within "1s", from(m), clause "EXM-22")
expect(alice, "jtapi.CiscoTermRemovedEv", within "1s", from(m), clause "EXM-22")

say "A login that the CTIManager's node learns of long after the phone has restarted."
c:break_replication "ccm3"
m = mark()
desk:login "alice"
expect(soft, "DeviceInService", from(m))
c:repair_replication "ccm3"
follows(m, "2001", clause "EXM-21")

say "A logout while the phone fails over."
m = mark()
c:kill "ccm2:callmanager"
desk:logout()
follows(m, "1001", clause "EXM-21")

say "A line that is opened before the phone has it waits for the restart."
c:start "ccm1:ctimanager"
c:talk(caller, "1001")
m = mark()
desk:login "alice"
c:kill "ccm3:ctimanager"
expect(soft, "LineOutOfService", { dn = "2001" }, within "10s", from(m), clause "EXM-21")
caller:hangup()
follows(m, "2001", clause "EXM-21")
