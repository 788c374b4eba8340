-- Every operation of `rehome admin` on every object type except keys, with its effect on a running cluster.
-- test_config_parity runs this on both hosts and fails if an operation is missing.
local c = cluster [[return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	phones = { { "SEP000000000001", count = 5, dn = "1001" }, { "SEP000000000011", dn = "1011", model = 7970, sip = true } },
	users = { all = { application = true, password = "all", groups = { "Standard CTI Enabled",
		"Standard CTI Allow Control of All Devices" } } },
	parameters = { ["Station Boot Time"] = 0, ["T302 Timer"] = 60000, ["Password Hash Memory"] = 8,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0 },
}]]
local a, b, d = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"
local probe, sip = c:phone "SEP000000000004", c:phone "SEP000000000011"
local app = c:app("all", { ctimanagers = { "ccm1" } })
local m

local function sees(who, event, fields)
	return expect(who, event, fields or {}, within "20s", from(m))
end

local function state(phone, name)
	sees(phone, "StationCallState", { state = name })
end

local function hang_up(phone, other)
	m = mark()
	phone:hangup()
	state(phone, "OnHook")
	if other then state(other, "OnHook") end
end

local function reachable(phone, number)
	m = mark()
	phone:call(number)
	local function failed() return seen(phone, "StationStartTone", { tone = "ReorderTone" }, from(m)) > 0 end
	eventually(function() return failed() or seen(phone, "StationCallState", { state = "RingOut" }, from(m)) > 0 end,
		within "20s")
	local result = not failed()
	hang_up(phone)
	return result
end

-- Changes take effect asynchronously but in order, so wait until a pattern added after them works.
local marker = 9000
local function admin(...)
	local before = mark()
	for _, line in ipairs { ... } do c:administer(line) end
	marker = marker + 1
	c:administer(("add translation %d --calledpartytransformationmask 1005"):format(marker))
	for _ = 1, 500 do
		advance "30ms"
		if reachable(probe, tostring(marker)) then
			m = before
			return
		end
	end
	error "the changes did not take effect"
end

local function rings(number, phone)
	m = mark()
	a:call(number)
	state(phone, "RingIn")
	hang_up(a, phone)
end

local function unreachable(number)
	m = mark()
	a:call(number)
	sees(a, "StationStartTone", { tone = "ReorderTone" })
	hang_up(a)
end

say "media resources"
local function uses_mtp(name)
	local call = c:talk(a, b, within "20s")
	assert((a:why():find "MTP%s+mtp" ~= nil) == (name ~= nil))
	m = mark()
	call:hangup()
	state(b, "OnHook")
end
admin("add mediaresource mtp mtp --pool p", "add mediagroup mg mtp", "add medialist ml mg",
	"change mediaresource mtp --mediacapacity 2", "change mediagroup mg --name near", "change medialist ml --name all",
	"change phone SEP000000000002 --mtprequired t --mediaresourcelist all")
sees(c, "DeviceRegistered", { DeviceName = "mtp" })
uses_mtp "mtp"
admin("change phone SEP000000000002 --mtprequired f --mediaresourcelist ''", "remove medialist all",
	"remove mediagroup near", "remove mediaresource mtp")
sees(c, "DeviceUnregistered", { DeviceName = "mtp" })
uses_mtp(nil)

say "logins and the directory"
admin("add enduser mo --password one", "add number 2900", "add number 2901", "add deviceprofile desk 2900 mo",
	"add loginservice em ccm1 SEP000000000001", "change phone SEP000000000003 --allowhotelingflag t",
	"change deviceprofile desk --lines 2901", "change loginservice em --phones SEP000000000003",
	"add membership mo 'Standard CTI Enabled'", "add directoryserver ldap", "change directoryserver ldap --ldapportnumber 3268")
m = mark()
d:login "mo"
sees(d, "StationRegisterAck")
rings("2901", d)
c:fail_directory "ldap"
local locked_out = c:app("mo", { user = "mo", password = "one", ctimanagers = { "ccm1" } })
sees(c, "LDAPServerUnreachable")
sees(locked_out, "Response", { result = "DIRECTORY_LOGIN_TIMEOUT" })
c:kill "app:mo"
c:restore_directory "ldap"
admin("remove directoryserver ldap", "remove loginservice em", "remove deviceprofile desk", "remove number 2900",
	"remove number 2901", "remove enduser mo")
sees(d, "StationRegisterAck")
rings("1003", d)

say "patterns and numbers"
admin("add translation 2000 --calledpartytransformationmask 1002", "add routepattern 2001 --calledpartytransformationmask 1002",
	"add number 2002 --cfadestination 1002")
for n = 2000, 2002 do rings(tostring(n), b) end
admin("change translation 2000 --calledpartytransformationmask 1003", "change routepattern 2001 --calledpartytransformationmask 1003",
	"change number 2002 --cfadestination 1003")
for n = 2000, 2002 do rings(tostring(n), d) end
admin("remove translation 2000", "remove routepattern 2001", "remove number 2002")
for n = 2000, 2002 do unreachable(tostring(n)) end

say "hunting"
admin("add linegroup one 1002", "add linegroup two 1002", "add huntlist first g one", "add huntlist second g two",
	"add huntpilot 2100 first")
rings("2100", b)
admin "change linegroup one --members 1003"
rings("2100", d)
admin "change huntpilot 2100 --huntlist second"
rings("2100", b)
admin "change huntlist second --members one"
rings("2100", d)
admin("remove huntpilot 2100", "remove huntlist first", "remove huntlist second", "remove linegroup one")
unreachable "2100"

say "trunks"
local function leaves_by(peer)
	m = mark()
	a:call "2200"
	sees(peer, "OutsideCall", { state = "Connected", called = "2200" })
	hang_up(a)
	sees(peer, "OutsideCall", { state = "Ended" })
end
admin("add sipprofile carrier", "add siptrunk east 127.c.0.90 --devicepool p --transport UDP --sipprofile carrier",
	"add siptrunk west 127.c.0.91 --devicepool p --transport UDP", "add routegroup one east", "add routegroup two east",
	"add routelist out g one", "add routepattern 2200 --destination out")
local east, west = c:outside("east", { respond = "answer" }), c:outside("west", { respond = "answer" })
leaves_by(east)
admin "change routegroup one --members west"
leaves_by(west)
admin "change routelist out --members two"
leaves_by(east)
admin "change siptrunk west --prefixdn 100"
west:call "2"
state(b, "RingIn")
west:hangup()
state(b, "OnHook")
admin "change sipprofile carrier --enableoutboundoptionsping t"
sees(c, "SIPTrunkISV", { DeviceName = "east" })
admin("remove routepattern 2200", "remove routelist out", "remove routegroup one", "remove routegroup two",
	"remove siptrunk east", "remove sipprofile carrier")
sees(c, "SIPStopped", { DeviceName = "east" })
unreachable "2200"
admin "remove siptrunk west"

say "gateways and local route groups"
admin("add gateway gw1 MGCP --pool p", "add routegroup one gw1", "add routegroup none", "add localroutegroup here",
	"add routelist out g here", "add routepattern 2200 --destination out")
unreachable "2200"
admin "add poolroutegroup p here one"
assert(reachable(a, "2200"))
admin("change gateway gw1 --name S0/SU0/DS1-0@gw1", "change localroutegroup here --name nearby")
assert(reachable(a, "2200"))
admin "change poolroutegroup p nearby --routegroup none"
unreachable "2200"
admin("remove poolroutegroup p nearby", "change routepattern 2200 --destination S0/SU0/DS1-0@gw1", "remove routelist out",
	"remove localroutegroup nearby", "remove routegroup one", "remove routegroup none")
assert(reachable(a, "2200"))
admin("remove routepattern 2200", "remove gateway S0/SU0/DS1-0@gw1")
unreachable "2200"

say "a voice mail port"
admin("add voicemailport VM-VI1 --pool p", "add line VM-VI1 1 2250")
sees(c, "DeviceRegistered", { DeviceName = "VM-VI1" })
admin "change voicemailport VM-VI1 --description mail"
m = mark()
a:call "2250"
state(a, "Connected")
hang_up(a)
admin("remove line VM-VI1 1", "remove voicemailport VM-VI1")
unreachable "2250"

say "sites and SRST"
admin("add srst r1 192.0.2.1", "add location l1", "change srst r1 --name r2", "change location l1 --name l2",
	"change devicepool p --srst r2 --location l2")
m = mark()
c:kill "ccm1:callmanager"
sees(a, "StationRegisterAck", { node = "l2:srst" })
m = mark()
c:start("ccm1:callmanager", { no_wait = true })
-- admin() needs a phone that is registered.
for _, line in ipairs { "change devicepool p --srst '' --location ''", "remove srst r2", "remove location l2" } do
	c:administer(line)
end
for _, phone in ipairs { a, b, d, probe } do sees(phone, "StationRegisterAck", { node = "ccm1" }) end
rings("1002", b)

say "an application"
m = mark()
admin("add application stored --user all")
sees(c:app "stored", "ProviderInService")
m = mark()
admin("change application stored --ctimanagers ccm1")
sees(c:app "stored", "ProviderInService")
admin("remove application stored")

say "an object that only the audit reads"
admin("add voicemailpilot 2250", "change voicemailpilot 2250 --isdefault t", "remove voicemailpilot 2250")

say "an outside phone"
admin("add enduser jörg --password none --digest-password 'p \"ä'",
	"add phone SEP000000002300 --model 'Third-party SIP Device (Basic)' --pool p --digest-user jörg",
	"add line SEP000000002300 1 2300")
local soft = c:outside("SEP000000002300", { password = 'p "ä' })
soft:call "1002"
state(b, "RingIn")
soft:hangup()
sees(soft, "OutsideCall", { state = "Ended" })
state(b, "OnHook")
admin("remove line SEP000000002300 1", "remove phone SEP000000002300", "remove enduser jörg")

say "partitions and search spaces"
admin("add partition one", "add partition two", "add translation 3000/one --calledpartytransformationmask 1002",
	"add translation 3000/two --calledpartytransformationmask 1003")
unreachable "3000"
admin("add searchspace s one,two", "change line SEP000000000001 1 --callingsearchspace_sharedlineappear s")
rings("3000", b)
admin("change partition two --name second", "change searchspace s --members second,one")
rings("3000", d)
admin("change line SEP000000000001 1 --callingsearchspace_sharedlineappear ''", "remove searchspace s",
	"remove translation 3000/one", "remove partition one")
unreachable "3000"

say "pickup groups"
local function pick_up(works)
	m = mark()
	a:call "1002"
	state(b, "RingIn")
	state(a, "RingOut")
	d:pickup()
	if works then state(d, "RingIn") else sees(d, "StationDisplayPromptStatus", { text = "No Call For Pickup" }) end
	hang_up(a, works and d or b)
end
admin "add pickupgroup team 7900 --members 1003"
pick_up(false)
admin "change pickupgroup team --members 1002,1003"
pick_up(true)
admin("change pickupgroup team --members ''", "remove pickupgroup team", "add pickupgroup alone 7900 --members 1003")
pick_up(false)

say "park numbers"
local function parks_at(number)
	admin() -- Park numbers are loaded after the patterns, so wait for a second load.
	m = mark()
	a:call "1002"
	state(b, "RingIn")
	b:answer()
	state(b, "Connected")
	state(a, "Connected")
	b:park()
	state(b, "OnHook")
	d:call(number)
	state(d, "Connected")
	hang_up(a, d)
end
admin "add parknumber 7700 ccm1"
parks_at "7700"
admin "change parknumber 7700 --dnorpattern 7701"
parks_at "7701"
admin("add parknumber 7702 ccm1", "remove parknumber 7701")
parks_at "7702"

say "phones, lines and dial rules"
admin "add phone SEP000000000021 --model 7960 --pool p"
local new = c:phone "SEP000000000021"
sees(new, "StationRegisterAck")
admin "add line SEP000000000021 1 1021"
sees(new, "StationRegisterAck")
rings("1021", new)
admin "remove line SEP000000000021 1"
sees(new, "StationRegisterAck")
unreachable "1021"
admin "remove phone SEP000000000021"
sees(new, "StationUnregisterAck")

local function dials(digits, phone)
	m = mark()
	c:reset "SEP000000000011"
	sees(sip, "SipRegisterOk", { expires_s = 120 })
	sip:offhook()
	sip:dial(digits)
	state(phone, "RingIn")
	sip:hangup()
	state(phone, "OnHook")
end
-- 41 and 511 could continue, so only a dial rule completes them before the T302 timer.
admin("add translation [45]! --calledpartytransformationmask 1002", "add dialrules r '4. 0'",
	"change phone SEP000000000011 --dialrules r")
dials("41", b)
admin "change dialrules r --patterns '5.. 0'"
dials("511", b)
admin("change phone SEP000000000011 --dialrules ''", "remove dialrules r", "remove translation [45]!",
	"add translation 5111 --calledpartytransformationmask 1003")
dials("5111#", d)

say "ports, route points, nodes, groups and pools"
local devices = { "PORT", "POINT" }
admin("add port PORT --pool p", "add line PORT 1 6001", "add routepoint POINT --pool p", "add line POINT 1 5000")
for _, device in ipairs(devices) do
	app:open(device)
	sees(app, "LineInService", { device = device, node = "ccm1" })
end
local function register_at(node)
	for _, device in ipairs(devices) do
		c:reset(device)
		sees(app, "LineInService", { device = device, node = node })
	end
end
admin("add node ccm2", "add group h ccm2", "add devicepool q h", "change port PORT --pool q", "change routepoint POINT --pool q")
register_at "ccm2"
admin("change groupmember h ccm2 --priority 5", "add groupmember h ccm1 1")
register_at "ccm1"
admin "remove groupmember h ccm1"
register_at "ccm2"
admin "change devicepool q --callmanagergroup g"
register_at "ccm1"
admin("add group i ccm1", "change devicepool q --callmanagergroup i", "change group i --members ccm2,ccm1")
register_at "ccm2"

say "services"
admin "change service ccm2 callmanager --isactive f"
for _, device in ipairs(devices) do sees(app, "LineInService", { device = device, node = "ccm1" }) end
admin("change node ccm2 --name second", "change service second callmanager --isactive t",
	"change service second ctimanager --isactive t")
sees(c, "CallManagerOnline", { NodeID = "second" })
for _, device in ipairs(devices) do sees(app, "LineInService", { device = device, node = "second" }) end

say "parameters"
local logins = 0
local function log_in(options, result)
	logins = logins + 1
	m = mark()
	options.ctimanagers = { "second" }
	local who = c:app("login" .. logins, options)
	sees(who, "Response", { result = result or "SUCCESS" })
	return who
end
local function grants(seconds)
	c:restart "second:ctimanager"
	sees(log_in { user = "all" }, "Response", { heartbeat_s = seconds })
end
local name = "ctimanager 'Application Heartbeat Minimum Interval'"
admin("change parameter " .. name .. " --paramvalue 40", "add parameter " .. name .. " second 50")
grants(50)
admin("remove parameter " .. name .. " second")
grants(40)

say "users"
admin("add enduser eve --password one", "add applicationuser bot --password one", "add usergroup staff",
	"add membership eve staff")
log_in({ user = "eve", password = "one" }, "DIRECTORY_LOGIN_NOT_ALLOWED")
admin("change usergroup staff --name crew", "add membership eve 'Standard CTI Enabled'", "add membership bot 'Standard CTI Enabled'",
	"change enduser eve --password two", "change applicationuser bot --password two")
local eve = log_in { user = "eve", password = "two" }
local bot = log_in { user = "bot", password = "two" }
log_in({ user = "bot", password = "two", key = "bot" }, "USER_NOT_AUTH_FOR_SECURITY") -- an added user has no key
admin "add controlled bot PORT"
sees(bot, "ProviderDeviceConfigurationChanged", { device = "PORT", change = "CREATED" })
admin "remove controlled bot PORT"
sees(bot, "ProviderDeviceConfigurationChanged", { device = "PORT", change = "REMOVED" })
admin("remove membership eve crew", "remove usergroup crew", "remove membership eve 'Standard CTI Enabled'",
	"remove applicationuser bot")
sees(eve, "ProviderClosed")
sees(bot, "ProviderClosed")
admin "remove enduser eve"
log_in({ user = "eve", password = "two" }, "DIRECTORY_LOGIN_FAILED")

say "removing devices and their node"
local last = log_in { user = "all" }
admin("remove line PORT 1", "remove port PORT", "remove line POINT 1", "remove routepoint POINT")
for _, device in ipairs(devices) do sees(app, "DeviceClosed", { device = device }) end
admin("remove devicepool q", "remove group h", "remove group i", "remove node second")
sees(last, "ProviderOutOfService")
