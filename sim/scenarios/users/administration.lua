-- An administrator works on a cluster that runs. What is added is there at once: phones register, ports can be opened; what is
-- removed goes as soon as no call is on it, and applications are told. Nothing of that needs a new start of the cluster.
local c   = cluster("three-nodes", { races = true }) -- whether a CTIManager sees that its node is removed before it is stopped
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm2" } })
local a   = c:phone "SEP000000000001"

-- A phone of each kind registers, and with its line once more; it takes calls.
c:administer "add phone SEP000000000021 --model 7960 --pool devices"
c:administer "add phone SEP000000000022 --model 7970 --protocol SIP --pool devices"
local b = c:phone "SEP000000000021"
local s = c:phone "SEP000000000022"
expect(b, "StationRegisterAck", clause "CHK-02")
expect(s, "SipRegisterOk", clause "CHK-02")
local m = mark()
c:administer "add line SEP000000000021 1 1021"
c:administer "add line SEP000000000022 1 1022"
expect(b, sequence { { "StationReset" }, { "StationRegisterAck" } }, from(m), clause "CHK-03")
expect(s, "SipRegisterOk", from(m), clause "CHK-03")
b:wait_for_node "ccm1"
s:wait_for_node "ccm1"
for _, dn in ipairs { "1021", "1022" } do
	local to = dn == "1021" and b or s
	a:call(dn)
	expect(to, dn == "1021" and "StationSetRinger" or "SipInvite", clause "CAL-01")
	to:answer()
	expect(a, "StationCallState", { state = "Connected" }, clause "CAL-01")
	a:hangup()
end

-- A port for the application: it is told, opens it, and is called.
m = mark()
c:administer "add port CTIP_6009 --pool devices"
c:administer "add line CTIP_6009 1 6009"
c:administer "add controlled ivr CTIP_6009"
expect(ivr, "ProviderDeviceConfigurationChanged", { device = "CTIP_6009", change = "CREATED" }, from(m),
	clause "USR-04 CHK-05")
ivr:open "CTIP_6009"
expect(ivr, "LineInService", { device = "CTIP_6009", node = "ccm1" }, clause "CHK-02")
a:call "6009"
expect(ivr, "NewCall", { device = "CTIP_6009" }, clause "CHK-03")
ivr:answer "CTIP_6009"
expect(a, "StationCallState", { state = "Connected" }, from(m))

-- It is given a second line while a call is on it: that comes after the call. One that is taken away is closed, and the device
-- goes on with the other.
m = mark()
c:administer "add line CTIP_6009 2 6010"
never(ivr, "DeviceOutOfService", { device = "CTIP_6009" }, within "2s", from(m), clause "USR-07")
a:hangup()
expect(ivr, sequence {
	{ "DeviceOutOfService", device = "CTIP_6009", cause = "DEVICE_UNREGISTERED" },
	{ "DeviceInService",    device = "CTIP_6009", node = "ccm1" },
}, from(m), clause "USR-07")
ivr:lineopen("CTIP_6009", "6010")
expect(ivr, "LineInService", { device = "CTIP_6009", dn = "6010" }, from(m), clause "PRT-01")
a:call "6010"
expect(ivr, "NewCall", { device = "CTIP_6009" }, from(m), clause "PRT-01")
a:hangup()
m = mark()
c:administer "remove line CTIP_6009 1"
expect(ivr, "LineClosed", { device = "CTIP_6009", dn = "6009", reason = "UNDEFINED_LINE" }, from(m), clause "USR-04")
expect(ivr, "LineInService", { device = "CTIP_6009", dn = "6010" }, from(m), clause "USR-04")

-- A phone that is removed while its user talks goes when he has hung up.
a:call "1021"
expect(b, "StationSetRinger")
b:answer()
expect(b, "StationCallState", { state = "Connected" })
m = mark()
c:administer "remove line SEP000000000021 1"
c:administer "remove phone SEP000000000021"
never(b, "StationUnregisterAck", within "2s", from(m), clause "USR-07")
a:hangup()
expect(b, "StationUnregisterAck", from(m), clause "USR-07")
advance "1s"
m = mark()
a:call "1021"
expect(a, "StationStartTone", { tone = "ReorderTone" }, from(m), clause "APF-04")
a:hangup()

-- What the application has open is removed: it is told that it is gone, and has it no longer.
m = mark()
c:administer "remove line CTIP_6009 2"
expect(ivr, "LineClosed", { device = "CTIP_6009", dn = "6010" }, from(m), clause "USR-04")
c:administer "remove controlled ivr CTIP_6009"
c:administer "remove port CTIP_6009"
expect(ivr, "ProviderDeviceConfigurationChanged", { device = "CTIP_6009", change = "REMOVED" }, from(m),
	clause "USR-04")
expect(ivr, "DeviceClosed", { device = "CTIP_6009" }, from(m), clause "USR-04")

-- A node comes, takes the devices of a group, and goes again.
c:administer "add node ccm4"
c:administer "change service ccm4 ctimanager --isactive t"
local far = c:app("far", { user = "ivr", password = "ivr", ctimanagers = { "ccm4" } })
expect(far, "ProviderInService", { node = "ccm4" }, clause "MGR-10 CHK-07")
far:open "CTIRP_5000"
expect(far, "LineInService", { device = "CTIRP_5000", node = "ccm1" }, clause "MGR-05")
c:administer "add group fourth ccm4,ccm1"
c:administer "add devicepool fourth fourth"
c:administer "change routepoint CTIRP_5000 --pool fourth"
m = mark()
c:reset "CTIRP_5000"
expect(far, "DeviceInService", { device = "CTIRP_5000", node = "ccm4" }, from(m), clause "USR-07 CHK-04")
c:administer "add phone SEP000000000023 --model 7960 --pool fourth"
local d = c:phone "SEP000000000023"
expect(d, "StationRegisterAck", clause "CHK-02")
c:administer "remove phone SEP000000000023"
expect(d, "StationUnregisterAck", clause "USR-07")
m = mark()
c:administer "change routepoint CTIRP_5000 --pool devices"
c:administer "remove devicepool fourth"
c:administer "remove group fourth"
c:administer "remove node ccm4"
expect(far, "ProviderOutOfService", from(m), clause "MGR-10")
ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000", node = "ccm1" }, from(m), clause "CMF-01")
