-- A current phone is restricted for a user that lacks the group for its series.
local XFER = "Standard CTI Allow Control of Phones supporting Connected Xfer and conf"
local ROLLOVER = "Standard CTI Allow Control of Phones supporting Rollover Mode"
local c = cluster [[ return {
	nodes = { "ccm1" }, groups = { main = { "ccm1" } }, pools = { office = "main" },
	phones = {
		{ "NEW", dn = "1001", model = "cisco 8851nr" }, { "OLD", dn = "1002", model = 7965 },
		{ "P6921", dn = "1003", model = 6921 }, { "P7841", dn = "1004", model = 622 },
		{ "P8945", dn = "1005", model = 8945 }, { "P9971", dn = "1006", model = 9971 },
		{ "DX", dn = "1007", model = "DX80" }, { "P7931", dn = "1008", model = 7931 },
		{ "CSF", dn = "1009", model = "CSF" },
	},
	users = {
		crm = { password = "crm", groups = { "Standard CTI Enabled" }, devices = { "NEW", "OLD" } },
		all = { application = true, password = "all",
			groups = { "Standard CTI Enabled", "Standard CTI Allow Control of All Devices" } },
	},
} ]]
local crm, all = c:app("crm", { ctimanagers = { "ccm1" } }), c:app("all", { ctimanagers = { "ccm1" } })

local function refused(app, device)
	local m = mark()
	app:open(device)
	return expect(app, "Response", { result = "DEVICE_RESTRICTED" }, from(m), clause "GRP-10")
end
local function opens(app, device)
	local m = mark()
	app:open(device)
	expect(app, "LineInService", { device = device }, from(m), clause "GRP-10")
end
local function closed(app, device, m)
	expect(app, "DeviceClosed", { device = device, reason = "DEVICE_RESTRICTED" }, from(m), clause "GRP-10")
end

say "Neither an association nor control of all devices is enough."
assert(refused(crm, "NEW").text:find(XFER, 1, true))
opens(crm, "OLD")
for _, device in ipairs { "NEW", "P7841", "P8945", "P9971", "DX" } do
	assert(refused(all, device).text:find(XFER, 1, true))
end
assert(refused(all, "P6921").text:find(ROLLOVER, 1, true))
opens(all, "P7931")
opens(all, "CSF")
local m = mark()
all:acquire "NEW"
expect(all, "Response", { result = "DEVICE_RESTRICTED" }, from(m), clause "GRP-10")
crm:devices()
expect(crm, "Response", { ["info.1.name"] = "NEW", ["info.1.restricted"] = true }, from(m), clause "GRP-10")

say "The group, or a custom group with its role, takes effect at once."
c:join_group("crm", XFER)
c:administer("add usergroup Agents --roles '" .. XFER .. "'")
c:administer "add membership all Agents"
opens(crm, "NEW")
opens(all, "NEW")
refused(all, "P6921")

say "Only the user that loses the role loses the phone."
m = mark()
c:administer("change usergroup Agents --roles '" .. ROLLOVER .. "'")
closed(all, "NEW", m)
never(crm, "DeviceClosed", within "500ms", from(m), clause "GRP-10")
opens(all, "P6921")
local phone = c:phone "NEW"
c:phone("P7931"):call "1001"
phone:wait_for_state "RINGING"
phone:answer()
phone:wait_for_state "CONNECTED"
c:leave_group("crm", XFER)
closed(crm, "NEW", m)
advance "5s"
phone:wait_for_state "CONNECTED"

say "An open phone is replaced by a newer model."
c:slow("ccm1:callmanager", "ccm1:ctimanager", "1s") -- so that the CTIManager sees the change before the reset
m = mark()
c:administer "change phone OLD --model 8945"
closed(crm, "OLD", m)
