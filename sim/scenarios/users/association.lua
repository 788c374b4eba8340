-- What a user controls changes while his application is connected: it is told of each device that it gained or lost, and what is taken
-- away while it is open is closed. The same for the right of control of all devices.
local ALL = "Standard CTI Allow Control of All Devices"
local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm2" } })
local two = c:app("two", { user = "ivr", ctimanagers = { "ccm1" } })
local b   = c:phone "SEP000000000002"

for _, app in ipairs { ivr, two } do
	app:open "CTIRP_5000"
	expect(app, "LineInService", { device = "CTIRP_5000" }, clause "USR-01")
end
ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001" }, clause "USR-01")

-- Taken away: told, closed, and nothing else changes.
local m = mark()
c:dissociate("ivr", "CTIRP_5000")
for _, app in ipairs { ivr, two } do
	expect(app, sequence {
		{ "ProviderDeviceConfigurationChanged", device = "CTIRP_5000", change = "REMOVED" },
		{ "LineClosed", device = "CTIRP_5000", reason = "ACCESS_TO_DEVICE_DENIED" },
		{ "DeviceClosed", device = "CTIRP_5000", reason = "ACCESS_TO_DEVICE_DENIED" },
	}, from(m), clause "USR-04")
end
never(ivr, "DeviceClosed", { device = "CTIP_6001" }, within "1s", from(m), clause "USR-04")
ivr:open "CTIRP_5000"
expect(ivr, "Response", { result = "ACCESS_TO_DEVICE_DENIED" }, from(m), clause "USR-01")

-- Given back: told, and nothing is opened by itself.
m = mark()
c:associate("ivr", "CTIRP_5000")
expect(two, "ProviderDeviceConfigurationChanged", { device = "CTIRP_5000", change = "CREATED" }, from(m), clause "USR-04")
ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" }, from(m), clause "USR-04")

-- A call that is offered to who loses the device goes where those of a failed application go.
m = mark()
b:call "5000"
expect(ivr, "NewCall", { device = "CTIRP_5000" }, from(m))
ivr:accept "CTIRP_5000"
expect(b, "StationCallState", { state = "RingOut" }, from(m))
c:dissociate("ivr", "CTIRP_5000")
expect(ivr, "DeviceClosed", { device = "CTIRP_5000" }, from(m), clause "USR-04")
expect(c:phone "SEP000000000008", "StationCallState", { state = "RingIn" }, from(m), clause "USR-04 APF-03")
b:hangup()

-- Control of all devices: without it a device cannot be acquired, with it any; without it again what is not his own is closed.
m = mark()
ivr:acquire "SEP000000000002"
expect(ivr, "Response", { result = "ACCESS_TO_DEVICE_DENIED" }, from(m), clause "SUP-01")
c:join_group("ivr", ALL)
expect(ivr, "ProviderUserChanged", { capabilities = 16 }, from(m), clause "GRP-04 USR-04")
expect(two, "ProviderUserChanged", { capabilities = 16 }, from(m), clause "GRP-04 USR-04")
m = mark()
ivr:capabilities()
expect(ivr, "Response", { result = "SUCCESS", capabilities = 16 }, from(m), clause "GRP-04")
m = mark()
ivr:acquire "SEP000000000002"
expect(ivr, "ProviderDeviceConfigurationChanged", { device = "SEP000000000002", change = "CREATED" }, from(m), clause "SUP-02")
ivr:open "SEP000000000002"
ivr:open "SEP000000000003"
expect(ivr, "DeviceInService", { device = "SEP000000000002" }, from(m), clause "SUP-02 SUP-03")
expect(ivr, "DeviceInService", { device = "SEP000000000003" }, from(m), clause "SUP-01 SUP-04")
expect(ivr, "LineInService", { device = "SEP000000000002" }, from(m))
m = mark()
ivr:deacquire "SEP000000000002"
expect(ivr, sequence {
	{ "ProviderDeviceConfigurationChanged", device = "SEP000000000002", change = "REMOVED" },
	{ "DeviceClosed", device = "SEP000000000002" },
}, from(m), clause "SUP-02")
ivr:deacquire "SEP000000000003"
expect(ivr, "Response", { result = "INVALID_DEVICE_NAME", text = "the provider has acquired no device of this name" }, from(m), clause "SUP-02")
ivr:acquire "SEP000000000004"
expect(ivr, "ProviderDeviceConfigurationChanged", { device = "SEP000000000004", change = "CREATED" }, from(m), clause "SUP-02")

-- Without it the provider logs in anew, and has its own devices again.
m = mark()
c:leave_group("ivr", ALL)
expect(ivr, sequence {
	{ "ProviderUserChanged", capabilities = 0 },
	{ "ProviderDeviceConfigurationChanged", device = "SEP000000000004", change = "REMOVED" },
	{ "ProviderDeviceConfigurationChanged", device = "SEP000000000003", change = "REMOVED" },
	{ "DeviceClosed", device = "SEP000000000003", reason = "ACCESS_TO_DEVICE_DENIED" },
	{ "LineOutOfService", device = "CTIP_6001", cause = "CTIMANAGER_FAILURE" },
	{ "DeviceOutOfService", device = "CTIP_6001", cause = "CTIMANAGER_FAILURE" },
	{ "ProviderOutOfService", no_backup = false },
	{ "ProviderInService", node = "ccm2" },
	{ "DeviceInService", device = "CTIP_6001" },
	{ "LineInService", device = "CTIP_6001" },
}, from(m), clause "USR-04 GRP-04")
expect(two, sequence { { "ProviderUserChanged", capabilities = 0 }, { "ProviderOutOfService" }, { "ProviderInService", node = "ccm1" } },
	from(m), clause "GRP-04")
never(ivr, "DeviceClosed", { device = "CTIP_6001" }, within "1s", from(m), clause "USR-04")
m = mark()
ivr:capabilities()
expect(ivr, "Response", { result = "SUCCESS", capabilities = 0 }, from(m), clause "GRP-04")
ivr:acquire "SEP000000000002"
expect(ivr, "Response", { result = "ACCESS_TO_DEVICE_DENIED" }, from(m), clause "SUP-01")

-- Out of Standard CTI Enabled: the provider ends.
m = mark()
c:leave_group("ivr", "Standard CTI Enabled")
expect(ivr, "ProviderClosed", { reason = "DIRECTORY_LOGIN_NOT_ALLOWED" }, from(m), clause "GRP-01")
