-- The story that scripts/demo tells: three nodes, and everything that can fail in them fails once.
--
-- ccm1 and ccm2 form the CallManager group of all devices. The application has the CTIManager of ccm1 as its
-- primary and that of ccm2 as its backup; it opens a route point (media per call), four ports (media at a
-- fixed address) and one desk phone, which it only watches and controls.
--
-- The narration is for readers who do not know CUCM. It states a result only after its checks, and must
-- leave the whole demo within 50 lines of 80 columns.

local c     = cluster "three-nodes"
local desk  = c:phone "SEP000000000001" -- 1001, opened by the application too
local anna  = c:phone "SEP000000000002" -- 1002
local ben   = c:phone "SEP000000000003" -- 1003
local cfna  = c:phone "SEP000000000007" -- 1007: where new calls go when nobody has the route point open
local cfof  = c:phone "SEP000000000008" -- 1008: where calls go whose application fails
local ivr   = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2" }, heartbeat = "10s" })

local rp    = "CTIRP_5000"
local ports = { "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004" }
local phone = "SEP000000000001"

local function ok(text)
	say("   OK: " .. text)
end

local function duration(ms)
	return ms < 1 and "under 1 ms" or ms < 1000 and ms .. " ms" or ("%.1f s"):format(ms / 1000)
end

expect(ivr, "ProviderInService", { node = "ccm1" }, clause "CTF-02")
ivr:open(rp)
for _, port in ipairs(ports) do
	ivr:open(port)
end
ivr:open(phone)
expect(ivr, "DeviceInService", { device = rp, node = "ccm1" }, clause "CMF-01")
for _, port in ipairs(ports) do
	expect(ivr, "DeviceInService", { device = port, node = "ccm1" }, clause "CMF-01")
end
expect(ivr, "DeviceInService", { device = phone, node = "ccm1" }, clause "DEV-01")
expect(ivr, "LineInService", { device = rp, dn = "5000" }, clause "RTP-02")
say("A Cisco phone system is up, with 3 servers, 8 phones and a call center app.\n" ..
	"On each server, a CallManager connects calls and a CTIManager serves apps.\n" ..
	"The phones and the app use server ccm1. Their backup is ccm2.\n" ..
	"The app has one phone number, and four lines on which it takes calls.")

say "\n1. Phone 1001 calls the app's number, 5000."
local m = mark()
desk:call "5000"
expect(ivr, "NewCall", { device = rp, called = "5000", calling = "1001" }, from(m), clause "RTP-01")
ivr:redirect(rp, "6001")
expect(ivr, "NewCall", { device = "CTIP_6001", calling = "1001" }, from(m), clause "RTP-05")
ivr:answer "CTIP_6001"
expect(ivr, "CallStateChanged", { device = "CTIP_6001", state = "CONNECTED" }, from(m), clause "CAL-01")
expect(desk, "StationCallState", { state = "Connected" }, from(m), clause "CAL-01")
expect(desk, "MediaStreamStarted", {}, from(m), clause "MED-01")
expect(ivr, "MediaStreamStarted", { device = "CTIP_6001" }, from(m), clause "MED-01")
ok "The app answered on one of its lines, and audio is flowing."

say "\n2. Kill the CallManager on ccm1 in the middle of that call."
m = mark()
c:kill("ccm1", "callmanager")
local oos = expect(ivr, "DeviceOutOfService", { device = rp, cause = "CALLMANAGER_FAILURE" }, within "5s", from(m), clause "CMF-04")
took("kill to out of service", m, oos)
local is = expect(ivr, "DeviceInService", { device = rp, node = "ccm2" }, within "5s", from(m), clause "CMF-01")
local ms = took("kill to in service", m, is)
for _, port in ipairs(ports) do
	expect(ivr, sequence {
		{ "LineOutOfService",   device = port, cause = "CALLMANAGER_FAILURE" },
		{ "DeviceOutOfService", device = port, cause = "CALLMANAGER_FAILURE" },
		{ "DeviceInService",    device = port, node = "ccm2" },
		{ "LineInService",      device = port, node = "ccm2" },
	}, within "5s", from(m), clause "CMF-06")
end
expect(ivr, "CallClosed", { device = "CTIP_6001" }, within "5s", from(m), clause "CAL-05")
never(ivr, "ProviderOutOfService", {}, within "100ms", from(m), clause "CMF-04")
ok("The app's number moved to ccm2 in " .. duration(ms) .. ". Its lines moved too.")
never(desk, "MediaStreamStopped", {}, within "2s", from(m), clause "CAL-02")
never(desk, "StationRegisterAck", {}, within "100ms", from(m), clause "CMF-14")
local asked = mark()
ivr:call(phone, "1002")
expect(ivr, "Response", { result = "LINE_OUT_OF_SERVICE" }, from(asked), clause "CMF-04")
local up = mark()
desk:hangup()
expect(desk, "StationRegisterAck", { node = "ccm2" }, from(up), clause "CMF-02")
expect(ivr, "DeviceInService", { device = phone, node = "ccm2" }, from(up), clause "CMF-02")
ok "The call kept its audio. The phone moved to ccm2 when it hung up."

say "\n3. Start that CallManager again while phone 1002 is talking to the app."
m = mark()
anna:call "5000"
expect(ivr, "NewCall", { device = rp, calling = "1002" }, from(m), clause "RTP-03")
ivr:answer(rp)
expect(ivr, "DeviceCallOpenLogicalChannel", { device = rp }, from(m), clause "MED-06")
expect(ivr, "CallStateChanged", { device = rp, state = "CONNECTED" }, from(m), clause "RTP-03")
expect(anna, "MediaStreamStarted", {}, from(m), clause "MED-03")
local back = mark()
c:start("ccm1", "callmanager")
for _, port in ipairs(ports) do
	expect(ivr, sequence {
		{ "DeviceOutOfService", device = port, cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
		{ "DeviceInService",    device = port, node = "ccm1" },
	}, from(back), clause "CMF-07")
end
never(ivr, "DeviceOutOfService", { device = rp }, within "2s", from(back), clause "CMF-08")
ok "The idle lines returned to ccm1 (\"rehomed\"). The busy number waited."
local idle = mark()
anna:hangup()
is = expect(ivr, sequence {
	{ "DeviceOutOfService", device = rp, cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
	{ "DeviceInService",    device = rp, node = "ccm1" },
}, from(idle), clause "CMF-08")
ms = took("hang-up to rehome", idle, is)
expect(desk, "StationRegisterAck", { node = "ccm1" }, from(back), clause "CMF-15")
expect(anna, "StationRegisterAck", { node = "ccm1" }, from(back), clause "CMF-15")
expect(ivr, "DeviceInService", { device = phone, node = "ccm1" }, from(back), clause "CMF-15")
ok("It returned " .. duration(ms) .. " after the call ended. The phones returned too.")

say "\n4. Kill the CTIManager on ccm1, the app's only connection, during a call."
m = mark()
anna:call "6002"
expect(ivr, "NewCall", { device = "CTIP_6002", calling = "1002" }, from(m), clause "PRT-01")
ivr:answer "CTIP_6002"
expect(ivr, "CallStateChanged", { device = "CTIP_6002", state = "CONNECTED" }, from(m), clause "CAL-01")
expect(anna, "MediaStreamStarted", {}, from(m), clause "MED-01")
m = mark()
c:kill("ccm1", "ctimanager")
expect(ivr, sequence {
	{ "CallObservationEnded", device = "CTIP_6002" },
	{ "DeviceOutOfService",   device = "CTIP_6002", cause = "CTIMANAGER_FAILURE" },
	{ "ProviderOutOfService" },
}, within "10s", from(m), clause "CTF-01")
is = expect(ivr, "ProviderInService", { node = "ccm2" }, within "10s", from(m), clause "CTF-02")
ms = took("CTIManager kill to in service", m, is)
for _, device in ipairs { rp, "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004", phone } do
	expect(ivr, "DeviceInService", { device = device }, within "10s", from(m), clause "CTF-03")
end
expect(ivr, "ExistingCall", { device = "CTIP_6002", state = "CONNECTED" }, within "10s", from(m), clause "CTF-03")
never(anna, "MediaStreamStopped", {}, within "500ms", from(m), clause "CTF-07")
ivr:hold "CTIP_6002"
expect(ivr, "CallStateChanged", { device = "CTIP_6002", state = "ONHOLD" }, from(m), clause "CTF-09")
ivr:retrieve "CTIP_6002"
expect(ivr, sequence {
	{ "CallStateChanged", device = "CTIP_6002", state = "ONHOLD" },
	{ "CallStateChanged", device = "CTIP_6002", state = "CONNECTED" },
}, from(m), clause "CTF-09")
ok("The app reconnected to ccm2 in " .. duration(ms) .. ", and could still control the call.")
say "   Start that CTIManager again, and then kill the one on ccm2."
back = mark()
c:start("ccm1", "ctimanager")
never(ivr, "ProviderOutOfService", {}, within "3s", from(back), clause "CTF-05")
m = mark()
c:kill("ccm2", "ctimanager")
expect(ivr, "ProviderOutOfService", {}, within "10s", from(m), clause "CTF-06")
expect(ivr, "ProviderInService", { node = "ccm1" }, within "10s", from(m), clause "CTF-06")
expect(ivr, "ExistingCall", { device = "CTIP_6002", state = "CONNECTED" }, within "10s", from(m), clause "CTF-03")
c:start("ccm2", "ctimanager")
local over = mark()
anna:hangup()
expect(ivr, "CallClosed", { device = "CTIP_6002" }, from(over), clause "CAL-01")
ok "The app stayed on ccm2 until the kill. The call survived again."

say "\n5. Kill the CallManagers on both ccm1 and ccm2, and then start them again."
m = mark()
c:kill("ccm2", "callmanager")
c:kill("ccm1", "callmanager")
expect(ivr, "DeviceOutOfService", { device = rp, cause = "NOCALLMANAGER_AVAILABLE" }, within "10s", from(m), clause "CMF-05")
for _, port in ipairs(ports) do
	expect(ivr, "DeviceOutOfService", { device = port, cause = "NOCALLMANAGER_AVAILABLE" }, within "10s", from(m), clause "CMF-05")
end
never(ivr, "DeviceClosed", {}, within "1s", from(m), clause "CMF-10")
ok "The app was told that its number and its lines were out of service."
m = mark()
c:start("ccm1", "callmanager")
is = expect(ivr, "DeviceInService", { device = rp, node = "ccm1" }, from(m), clause "CMF-10")
ms = took("CallManager start to in service", m, is)
for _, port in ipairs(ports) do
	expect(ivr, "DeviceInService", { device = port, node = "ccm1" }, from(m), clause "CMF-10")
end
c:start("ccm2", "callmanager")
for _, p in ipairs { anna, ben, cfna, cfof } do
	expect(p, "StationRegisterAck", { node = "ccm1" }, from(m), clause "CMF-15")
end
ok("Its number was back " .. duration(ms) .. " after the start. Lines and phones followed.")

say "\n6. Freeze the app while a call is ringing there: first briefly, then for long."
m = mark()
ben:call "5000"
expect(ivr, "NewCall", { device = rp, calling = "1003" }, from(m), clause "RTP-01")
ivr:accept(rp)
expect(ben, "StationCallState", { state = "RingOut" }, from(m), clause "RTP-09")
local frozen = mark()
c:freeze "app:ivr"
never(cfof, "StationCallState", { state = "RingIn" }, within(scaled "11s"), after(frozen), clause "APF-06")
c:thaw "app:ivr"
never(c, "CtiProviderCloseHeartbeatTimeout", {}, within(scaled "11s"), from(m), clause "APF-06")
ok "The short freeze did no harm."
m = mark()
c:freeze "app:ivr"
local rings = expect(cfof, "StationCallState", { state = "RingIn" }, within(scaled "31s"), from(m), clause "APF-03")
ms = took("freeze to forward on failure", m, rings)
expect(c, "CtiProviderCloseHeartbeatTimeout", {}, from(m), clause "APF-02")
cfof:answer()
expect(ben, "StationCallState", { state = "Connected" }, from(m), clause "APF-03")
ok("After " .. duration(ms) .. " of the long one, the call was sent to a person at 1008.")
anna:call "5000"
expect(cfna, "StationCallState", { state = "RingIn" }, from(m), clause "APF-04")
cfna:answer()
expect(anna, "StationCallState", { state = "Connected" }, from(m), clause "APF-04")
ok "A new call to 5000 went straight to a person at 1007."
c:thaw "app:ivr"
ben:hangup()
anna:hangup()
settle "20s"

say "\n7. Replace the app with a voice menu, and a desktop app that controls 1001."
c:kill "app:ivr"
m = mark()
local attendant = c:app("attendant", { kind = "autoattendant", user = "ivr", ctimanagers = { "ccm1", "ccm2" },
	config = "front-desk", clock = "Mon 10:00" })
local soft = c:app("softphone", { kind = "softphone", user = "ivr", ctimanagers = { "ccm1", "ccm2" }, config = { phone = phone } })
expect(attendant, "Shown", { text = "4 of 4 ports are in service" }, within "20s", from(m), clause "APP-08")
expect(soft, "LineInService", {}, within "20s", from(m), clause "APP-08")
local function shows(text)
	expect(soft, "Shown", { text = text }, within "10s", from(m), clause "APP-01")
end
m = mark()
anna:call "5000"
expect(anna, "MediaHeard", {}, from(m), clause "APP-03")
anna:dial "1001"
shows "1002 calls 1001"
soft:answer()
shows "connected with 1002"
ok "A caller heard the menu and dialed 1001. The desktop app answered."
say "   Kill the CTIManager on ccm1, which both apps use."
m = mark()
c:kill("ccm1", "ctimanager")
shows "the CTIManager of node 1 is lost; going to the next one"
shows "the call with 1002 is back"
soft:hangup()
shows "the call with 1002 is over"
ok "The desktop app reconnected, found its call again and hung up."
settle "20s"
