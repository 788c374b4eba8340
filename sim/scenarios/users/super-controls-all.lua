-- Control of all devices is of all of them: phones of either protocol, ports, whoever else controls them. A device that is restricted from
-- CTI is the one exception. To know how a device is, the application opens it, and is told from then on.
local c   = cluster "park-and-pickup"
local all = c:app("all", { ctimanagers = { "ccm3" } })
local ivr = c:app("ivr", { ctimanagers = { "ccm1" } })

local function refused(app, device, why, ...)
	local m = mark()
	app:open(device, { media = device:find "^CTI" and "watch" or nil })
	expect(app, "Response", { result = why }, from(m), ...)
	never(app, "DeviceInService", { device = device }, within "100ms", from(m), ...)
end

ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001" })

say "None of the devices is in the user's Controlled Devices."
local m = mark()
for device, node in pairs { SEP000000000001 = "ccm1", SEP000000000012 = "ccm2", SEP000000000021 = "ccm3", SEP000000000031 = "ccm2" } do
	all:open(device)
	expect(all, "DeviceInService", { device = device, node = node }, from(m), clause "SUP-01 SUP-03 SUP-04")
end
for device, node in pairs { CTIP_6001 = "ccm1", CTIP_6002 = "ccm1", CTIP_7001 = "ccm2" } do
	all:open(device, { media = "watch" })
	expect(all, "LineInService", { device = device }, from(m), clause "SUP-01 SUP-04")
end
refused(ivr, "SEP000000000012", "ACCESS_TO_DEVICE_DENIED", clause "SUP-01 USR-01")

say "The application controls them: it places a call from a phone and monitors a port that another application has open."
m = mark()
all:call("SEP000000000021", "6001")
for _, app in ipairs { all, ivr } do
	expect(app, "NewCall", { device = "CTIP_6001" }, from(m), clause "SUP-04 CAL-06")
end
all:drop "SEP000000000021"
expect(all, "CallClosed", { device = "CTIP_6001" }, from(m))

say "The application is notified of changes to a device."
m = mark()
c:kill("ccm1", "callmanager")
expect(all, sequence { { "DeviceOutOfService", device = "CTIP_6001", cause = "CALLMANAGER_FAILURE" }, { "DeviceInService", device = "CTIP_6001", node = "ccm2" } },
	from(m), clause "SUP-03")
c:slow("ccm2:callmanager", "ccm3:ctimanager", "1s") -- so that both CTIManagers know of ccm1 when the port leaves ccm2
c:slow("ccm2:callmanager", "ccm1:ctimanager", "1s")
c:start("ccm1", "callmanager")
expect(all, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, from(m), clause "SUP-03")
c:slow("ccm2:callmanager", "ccm3:ctimanager", "0")
c:slow("ccm2:callmanager", "ccm1:ctimanager", "0")

say "A device that is restricted from CTI is restricted for every user."
c:set_device("SEP000000000002", { cti = "restricted" })
refused(all, "SEP000000000002", "DEVICE_RESTRICTED", clause "SUP-04 USR-06")
m = mark()
all:acquire "SEP000000000002"
expect(all, "Response", { result = "DEVICE_RESTRICTED" }, from(m), clause "SUP-04 USR-06")
c:set_device("SEP000000000002", { cti = "allowed" })
m = mark()
all:open "SEP000000000002"
expect(all, "LineInService", { device = "SEP000000000002" }, from(m), clause "SUP-04")
