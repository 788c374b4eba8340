-- One application is connected to every CTIManager of the cluster at the same time. Through each of them it reaches all its devices;
-- the media of a device it terminates through one of them only, until that one lets go.
local c   = cluster "two-groups"
local acd = c:app("acd", { ctimanagers = { "ccm2" } })
local ivr = {}
for i = 1, 3 do
	ivr[i] = c:app("ivr-" .. i, { user = "ivr", instance = "ivr", ctimanagers = { "ccm" .. i } })
	expect(ivr[i], "ProviderInService", { node = "ccm" .. i }, clause "MGR-02 MGR-03")
end

local function refused(app, device, media, why)
	local m = mark()
	app:open(device, { media = media })
	expect(app, "Response", { result = "MEDIA_ALREADY_TERMINATED_" .. why }, from(m), clause "MGR-04")
	never(app, "DeviceInService", { device = device }, within "200ms", from(m), clause "MGR-04")
end

local function opens(app, device, media, ...)
	local m = mark()
	app:open(device, { media = media })
	expect(app, "LineInService", { device = device }, from(m), ...)
end

local function closes(app, device)
	local m = mark()
	app:close(device)
	expect(app, "Response", { result = "SUCCESS" }, from(m))
end

say "Each CTIManager can open the devices of both CallManagers."
for i = 1, 3 do
	local m = mark()
	opens(ivr[i], "CTIP_7001", "watch", clause "MGR-03 MGR-05")
	opens(ivr[i], "SEP000000000001", "watch", clause "MGR-03 MGR-05")
	expect(ivr[i], "DeviceInService", { device = "CTIP_7001", node = "ccm2" }, from(m), clause "MGR-05")
	expect(ivr[i], "DeviceInService", { device = "SEP000000000001", node = "ccm1" }, from(m), clause "MGR-05")
end

say "Static media can be registered only once and excludes other media types. Monitoring and control are not limited."
opens(ivr[1], "CTIP_6001", "static", clause "MGR-04")
refused(ivr[2], "CTIP_6001", "static", "STATIC")
refused(ivr[3], "CTIP_6001", "dynamic", "STATIC")
opens(ivr[2], "CTIP_6001", "watch", clause "MGR-04")
local a = c:phone "SEP000000000002"
local m = mark()
a:call "6001"
for i = 1, 2 do
	expect(ivr[i], "NewCall", { device = "CTIP_6001" }, from(m), clause "MGR-03 CAL-06")
end
ivr[2]:answer "CTIP_6001"
expect(a, "MediaStreamStarted", from(m), clause "MGR-04")
expect(ivr[1], "StartReception", { device = "CTIP_6001" }, from(m), clause "MGR-04")
a:hangup()
expect(ivr[2], "CallClosed", { device = "CTIP_6001" }, from(m))
closes(ivr[2], "CTIP_6001")

say "Dynamic media can be shared by another application with the same capabilities, but not by the same application through another CTIManager."
opens(ivr[1], "CTIRP_5000", "dynamic", clause "MGR-04")
opens(acd, "CTIRP_5000", "dynamic", clause "MED-05")
refused(ivr[2], "CTIRP_5000", "dynamic", "DYNAMIC")
refused(ivr[3], "CTIRP_5000", "dynamic", "DYNAMIC")

say "The media is released when the first application closes the device or its provider, or when it or its CTIManager fails."
closes(ivr[1], "CTIP_6001")
opens(ivr[2], "CTIP_6001", "static", clause "MGR-04")
closes(ivr[1], "CTIRP_5000")
opens(ivr[2], "CTIRP_5000", "dynamic", clause "MGR-04")

m = mark()
ivr[2]:provider_close()
expect(ivr[2], "ProviderClosed", from(m))
opens(ivr[3], "CTIP_6001", "static", clause "MGR-04")
opens(ivr[3], "CTIRP_5000", "dynamic", clause "MGR-04")

m = mark()
c:kill "app:ivr-3"
expect(c, "ApplicationConnectionDropped", from(m))
opens(ivr[1], "CTIP_6001", "static", clause "MGR-04")
opens(ivr[1], "CTIRP_5000", "dynamic", clause "MGR-04")

m = mark()
ivr[2]:provider_open()
expect(ivr[2], "ProviderInService", from(m))
refused(ivr[2], "CTIRP_5000", "dynamic", "DYNAMIC")
c:kill("ccm1", "ctimanager")
expect(ivr[1], "ProviderOutOfService", from(m))
never(ivr[2], "ProviderOutOfService", within "500ms", from(m), clause "MGR-03")
opens(ivr[2], "CTIP_6001", "static", clause "MGR-04")
opens(ivr[2], "CTIRP_5000", "dynamic", clause "MGR-04")
