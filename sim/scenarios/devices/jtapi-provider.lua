-- What a JTAPI application is told of its provider, terminals and addresses: in service, out of it with its cause and in the field's order,
-- what it gained and lost, what it may, and what is parked.
local c     = cluster "park-and-pickup"
local a     = c:phone "SEP000000000001" -- 1001, at ccm1
local b     = c:phone "SEP000000000021" -- 3001, at ccm3
local ivr   = c:app("ivr", { ctimanagers = { "ccm2", "ccm3" } })
local watch = c:app("watch", { ctimanagers = { "ccm3" } })

local m = mark()
for _, device in ipairs { "CTIP_6001", "SEP000000000001" } do
	ivr:open(device)
	expect(ivr, sequence {
		{ "jtapi.CiscoTermInServiceEv", terminal = device },
		{ "jtapi.CiscoAddrInServiceEv", terminal = device },
	}, from(m), clause "MGR-11")
end

say "A CallManager fails: addresses, then terminals go out of service with cause 1001. The provider stays in service."
m = mark()
c:kill("ccm1", "callmanager")
expect(ivr, sequence {
	{ "jtapi.CiscoAddrOutOfServiceEv", address = "6001", cause = 1001 },
	{ "jtapi.CiscoTermOutOfServiceEv", terminal = "CTIP_6001", cause = 1001 },
	{ "jtapi.CiscoTermInServiceEv", terminal = "CTIP_6001" },
	{ "jtapi.CiscoAddrInServiceEv", address = "6001" },
}, from(m), clause "CMF-04 CMF-06 MGR-11")
expect(ivr, "jtapi.CiscoAddrInServiceEv", { address = "1001" }, from(m), clause "CMF-02")
never(ivr, "jtapi.ProvOutOfServiceEv", within "1ms", from(m), clause "CMF-04")
c:start("ccm1", "callmanager")
for _, device in ipairs { "CTIP_6001", "SEP000000000001" } do
	expect(ivr, sequence {
		{ "jtapi.CiscoTermOutOfServiceEv", terminal = device, cause = 1002 },
		{ "jtapi.CiscoTermInServiceEv", terminal = device },
		{ "jtapi.CiscoAddrInServiceEv", terminal = device },
	}, from(m), clause "CMF-07")
end
settle "3s" -- until ccm3 knows where 6001 is, too

say "The CTIManager fails during a call: observation ends, addresses and terminals go out of service with cause 1007, then the provider. The call is recovered."
m = mark()
b:call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, from(m))
ivr:answer "CTIP_6001"
expect(b, "MediaStreamStarted", from(m))
m = mark()
c:kill("ccm2", "ctimanager")
expect(ivr, sequence {
	{ "jtapi.CallObservationEndedEv", cause = 507 },
	{ "jtapi.CiscoAddrOutOfServiceEv", address = "6001", cause = 1007 },
	{ "jtapi.CiscoTermOutOfServiceEv", terminal = "CTIP_6001", cause = 1007 },
	{ "jtapi.ProvOutOfServiceEv" },
	{ "jtapi.ProvInServiceEv" },
	{ "jtapi.CiscoTermInServiceEv", terminal = "CTIP_6001" },
	{ "jtapi.CiscoAddrInServiceEv", address = "6001" },
	{ "jtapi.CallActiveEv" },
	{ "jtapi.CallCtlTermConnTalkingEv", terminal = "CTIP_6001" },
}, from(m), clause "CTF-01 CTF-03 MGR-11")
b:hangup()
expect(ivr, "jtapi.CallInvalidEv", from(m), clause "CAL-01")

say "Devices and permissions are granted and revoked."
m = mark()
c:dissociate("ivr", "CTIP_6001")
expect(ivr, "jtapi.CiscoTermRemovedEv", { terminal = "CTIP_6001" }, from(m), clause "USR-04")
c:associate("ivr", "CTIP_6001")
expect(ivr, "jtapi.CiscoTermCreatedEv", { terminal = "CTIP_6001" }, from(m), clause "USR-04")
m = mark()
c:leave_group("ivr", "Standard CTI Allow Calling Number Modification")
c:join_group("ivr", "Standard CTI Allow Control of All Devices")
expect(ivr, "jtapi.CiscoProviderCapabilityChangedEv", { capabilities = 16 }, from(m), clause "GRP-04 USR-04")
never(ivr, "jtapi.ProvOutOfServiceEv", within "100ms", from(m), clause "GRP-04")

say "A call is parked and retrieved."
watch:filter "park"
m = mark()
b:call "1001"
expect(a, "StationCallState", { state = "RingIn" }, from(m))
a:answer()
expect(b, "MediaStreamStarted", from(m))
a:park()
expect(watch, "jtapi.CiscoProvCallParkEv", { address = "7701", reason = 1 }, from(m), clause "GRP-02")
b:hangup()
expect(watch, "jtapi.CiscoProvCallParkEv", { address = "7701", reason = 2 }, from(m), clause "GRP-02")

m = mark()
ivr:provider_close()
expect(ivr, "jtapi.ProvShutdownEv", from(m), clause "MGR-11")
