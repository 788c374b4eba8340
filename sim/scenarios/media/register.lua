-- An application opens a port first and registers it later, as JTAPI applications do. For an extended provider the
-- port is in service only while some application has registered it.
local c = cluster "three-nodes"
c:set_line("CTIP_6001", { cfna = "1007", cfof = "1008" })
advance "2s"
local ivr = c:app("ivr", { ctimanagers = { "ccm1" }, extended = true })
local two = c:app("two", { user = "ivr", ctimanagers = { "ccm2" }, extended = true })
local caller, cfna, cfof = c:phone "1001", c:phone "1007", c:phone "1008"
local port, vacant = "CTIP_6001", { device = "CTIP_6001", cause = "DEVICE_UNREGISTERED" }

say "A port that is only monitored is out of service, and its calls are forwarded immediately. A route point is in service."
local m = mark()
for _, app in ipairs { ivr, two } do
	app:open(port, { media = "watch" })
	expect(app, "DeviceOutOfService", vacant, from(m), clause "MED-07")
	expect(app, "LineOutOfService", vacant, from(m), clause "MED-07")
end
ivr:open("CTIRP_5000", { media = "watch" })
expect(ivr, "LineInService", { dn = "5000" }, from(m), clause "MED-07")
caller:call "6001"
expect(cfna, "StationCallInfo", from(m), clause "APF-04")
caller:hangup()

say "One application registers it. It is in service for both, and the other cannot register it too."
m = mark()
ivr:register(port)
expect(ivr, "LineInService", { dn = "6001" }, from(m), clause "MED-01")
expect(two, "LineInService", { dn = "6001" }, from(m), clause "MED-07")
two:register(port)
expect(two, "Response", { result = "MEDIA_ALREADY_TERMINATED_STATIC" }, from(m), clause "MED-02")

say "Unregistering releases a connected call."
m = mark()
caller:call "6001"
expect(two, "NewCall", from(m), clause "MED-07")
two:answer(port)
expect(caller, "MediaStreamStarted", from(m), clause "MED-01")
ivr:unregister(port)
for _, app in ipairs { ivr, two } do
	local closed = expect(app, "CallClosed", from(m), clause "APF-03")
	expect(app, "DeviceOutOfService", vacant, within "2s", after(closed), clause "MED-07")
end

say "Now the other application can register it. When that application fails, an offered call is forwarded on failure."
m = mark()
two:register(port, { media = "dynamic" })
expect(ivr, "LineInService", { dn = "6001" }, from(m), clause "MED-07")
c:phone("1002"):call "6001"
expect(ivr, "NewCall", from(m))
c:kill "app:two"
expect(cfof, "StationCallInfo", within "2s", from(m), clause "APF-03")
expect(ivr, "DeviceOutOfService", vacant, within "2s", from(m), clause "MED-07")
