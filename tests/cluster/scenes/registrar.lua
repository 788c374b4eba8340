-- Single SIP requests to the registrar, and their exact responses and alarms. See library.lua, and
-- docs/reference/scenarios.md for the syntax of send_sip.
--
-- PHONE has the lines 2001 and 2002, the user u1, and the group ccm1, ccm2. OTHER has the line 2009,
-- the user u9, and only ccm3, which is full. An address is locked out after two failed logins.
local PHONE, OTHER = "SEP000000002001", "SEP000000002009"
local THIRD_PARTY_MODEL = 374
local FIRST, SECOND, THIRD = "127.1.0.85", "127.1.0.86", "127.1.0.87" -- for from=0 and 1, 2 and 3, 4 and 5
local NAMED = ";+u.sip!devicename.ccm.cisco.com=" -- the Contact parameter of a Cisco phone
local peer, app

local function setup(v)
	local phones = {
		{ "SEP000000001004", dn = "1004", pool = ccm3.pool },
		{ OTHER, dn = "2009", pool = ccm3.pool, digest_user = "u9", digest_password = "secret" },
		{ PHONE, lines = { { dn = "2001" }, { dn = "2002" } }, pool = "pair",
		  digest_user = "u1", digest_password = "secret" },
	}
	for i, dn in ipairs(v.phones_of_u3 or {}) do
		table.insert(phones, i, { "SEP00000000" .. dn, lines = { { dn = dn }, { dn = "2006" } }, pool = "pair",
			digest_user = "u3", digest_password = "secret" })
	end
	start_cluster {
		groups = { pair = { "ccm1", "ccm2" } },
		phones = phones,
		sip_trunks = { { "peer", destinations = { "127.c.0.90" }, pool = "pair" } },
		users = { a = {
			application = true, password = "a", devices = { ccm1.phone }, groups = { "Standard CTI Enabled" },
		} },
		parameters = {
			["SIP Station KeepAlive Interval"] = 30,
			["Failed Login Timer"] = 9000,
			["Maximum Failed Logins"] = 2,
			["Maximum Number of Registered Devices"] = 2,
		},
	}
	app = application("a", { ctimanagers = { "ccm1" } })
	peer = outside("peer", { respond = "486" })
	advance "1s"
end

-- A response of a CallManager. What is not given must be absent.
local function response(status, f)
	f = f or {}
	return signal("SipWireRespond", {
		program = f.node and f.node.callmanager or starting "ccm",
		known = f.known or ABSENT,
		message = {
			status = status,
			expires_s = f.expires or ABSENT,
			min_expires_s = f.min_expires or 0,
			retry_after_s = f.retry_after or ABSENT,
			extra = f.warning and text("Warning: 399 ", containing(f.warning)) or ABSENT,
			contact = {
				uri = { text = f.contact or ABSENT },
				expires_s = f.contact and f.expires or ABSENT,
				instance = ABSENT,
			},
			challenge = f.challenge or { algorithm = ABSENT, qop = ABSENT, stale = ABSENT },
		},
	})
end

local function challenge(f)
	return response(401, { challenge = { algorithm = "MD5", qop = "auth", stale = f.stale } })
end

local function refused(status, warning)
	return response(status, { warning = warning })
end

local function granted(contact)
	return response(200, { known = true, expires = 30, contact = contact })
end

local TRYING = response(100, { known = true })
local NO_CONTACT = response(200, { known = true, expires = 0 })
local LOCKED_OUT = response(503, { retry_after = 900, warning = "too many" }) -- at speed 10
local NODE_IS_FULL = response(503, { node = ccm3, retry_after = 1 })

-- A request of a CallManager to the phone.
local function request(address, message)
	message.contact = { uri = { host = either("127.1.0.1", "127.1.0.2") } }
	return signal("SipWireRequest",
		{ program = "phones", flow = { local_ip = address, local_port = 5060 }, message = message })
end

local function admitted(at_node, device, line)
	return signal("SipWireAdmit", { program = at_node.callmanager, label = device, line = line })
end

local function rejection(device, address, reason)
	return alarm("EndPointTransientConnection", {
		DeviceName = device,
		DeviceType = device == ABSENT and ABSENT or THIRD_PARTY_MODEL,
		IPAddress = address,
		Reason = reason,
	})
end

local function registered(at_node, address, device)
	return alarm("DeviceRegistered", { program = at_node.callmanager, DeviceName = device or PHONE, IPAddress = address })
end

local function unregistered(at_node, reason)
	return alarm("DeviceUnregistered", { program = at_node.callmanager, Reason = reason })
end

subject {
	setup = setup,
	pause = 50,
	pause_in_check = 50,
	wait = 1031, -- enough for a station to leave, and for the standby to take over
	always = {
		maybe(challenge { stale = false }),
		maybe(signal("SipWireRespond", { program = "phones" })),
		maybe(signal("SipWireAdmit", { program = "phones" })),
		maybe(signal("SipWireRequest", { program = starting "ccm" })),
		no(alarm "EndPointTransientConnection"),
		no(alarm "DeviceRegistered"),
		no(alarm "DeviceUnregistered"),
	},
}

local function send(sip_request, expected)
	return check(function() peer:send_sip(sip_request) end, expected)
end

local function administer(command, expected)
	return check(function() c:administer(command) end, expected)
end

local function shows(at_node, name, expected)
	return check(function() inspect(at_node.callmanager, name) end, expected)
end

-- The counters of a CallManager whose names do not begin with N, S or P, and the number of its phones.
local unrelated_counters = { maybe(counter("", pattern "[!NSP]*")), maybe(counter("", "Phones")) }

scene("Wrong credentials lock out an address, and alarms about them are limited", "REG-02", function()
	send("REGISTER 2001 user=x from=3", { refused(404, "unknown user"), rejection(PHONE, SECOND, "noEntryInDatabase") })
	send("REGISTER 7 user=x from=3", { refused(404, "unknown user"), rejection(ABSENT, SECOND, "noEntryInDatabase") })
	send("REGISTER 7 user=x from=3", { LOCKED_OUT })
	send("REGISTER 2001 user=u1 password=x from=3",
		{ refused(403, "wrong password"), rejection(PHONE, SECOND, "authenticationError") })
	send("INVITE 2001 user=u1 password=x from=3", { refused(403, "wrong password") })
	send("REGISTER 2001 user=u1 from=2", { LOCKED_OUT })
	shows(ccm1, "SIPBinding", {
		process("SIPBinding", { label = PHONE, state = "unregistered",
			about = text("refused ", POSITIVE, " REGISTER from ", containing(SECOND .. ":5060", "'u1'", "got 503")) }),
	})
	send("REGISTER 2001 user=u1", { NO_CONTACT })
	send("REGISTER 2001 user=x", { refused(404, "unknown user") })
	shows(ccm1, "SIPRegistrar", {
		process("SIPRegistrar", { state = "listening", about = "address 127.1.0.1:5060;challenges 8;refusals 7;" }),
	})
	send("REGISTER 2001 user=y", { refused(404, "unknown user"), rejection(PHONE, FIRST, "noEntryInDatabase") })
	shows(ccm1, "", {
		counter("", "SIPLineServerAuthorizationChallenges", 9),
		counter("", "SIPLineServerAuthorizationFailures", 6),
		counter("", "NewRegRejected", 7),
		unrelated_counters,
	})

	-- A new password ends the lockout.
	administer("change enduser u1 --digest-password new", {})
	send("REGISTER 2001 user=u1 password=new from=2 m:<sip:a>", { granted "sip:a", registered(ccm1, SECOND) })
	send("REGISTER 2001 user=u1 password=new from=2 m:* Expires:0",
		{ NO_CONTACT, unregistered(ccm1, "deviceUnregistered") })
end)

scene("A wrong number, name, contact, expiry or node is refused, and a full node is unavailable",
	"REG-02 REG-10", function()
	send("REGISTER 2009 user=u1", {
		refused(404, "number"),
		rejection(PHONE, FIRST, "directoryNumberMismatch"),
		rejection(OTHER, FIRST, "directoryNumberMismatch"),
	})
	send("INVITE 2009 user=u1", { refused(403, "From is not") })
	send("REGISTER 2001 user=u1 m:<sip:a>" .. NAMED .. "SEP1",
		{ refused(403, "device name"), rejection(PHONE, FIRST, "authenticationError") })
	send("REGISTER 2001 user=u1 m:* Expires:20",
		{ refused(400, "Contact"), rejection(PHONE, FIRST, "malformedRegisterMsg") })
	send("REGISTER 2001 user=u1 m:<tel:1>", { refused(400, "Contact") })
	send("REGISTER 2001 user=u1 m:<sip:a>;expires=9 Expires:20",
		{ response(423, { min_expires = 10, warning = "expiry" }) })
	send("REGISTER 2001 user=u1 node=3",
		{ refused(403, "group"), rejection(PHONE, FIRST, "databaseConfigurationError") })
	shows(ccm1, "", {
		counter("", "SIPLineServerAuthorizationChallenges", 6),
		counter("", "NewRegRejected", 5),
		unrelated_counters,
	})
	send("REGISTER 2009 user=u9 node=3 m:<sip:a>", { NODE_IS_FULL, rejection(OTHER, FIRST, "maxDevRegExceeded") })
	send("INVITE 2009 user=u9 node=3", { NODE_IS_FULL, rejection(OTHER, FIRST, "maxDevRegExceeded") })
	send("INVITE 7 node=3", { refused(503, "is not a trunk") })
	shows(ccm3, "SIPBinding", {
		process("SIPBinding", { label = OTHER, state = "unregistered", about = containing "cannot serve" }),
		process("SIPBinding", { label = PHONE }),
	})
end)

scene("A nonce is valid with a growing count, at its node and for its address", "REG-01", function()
	send("REGISTER 2001 nonce=1", { challenge { stale = false } })
	send("REGISTER 2001 user=u1", { NO_CONTACT })
	send("REGISTER 2001 user=u1 nonce=1 nc=1", { NO_CONTACT }) -- an older nonce
	send("REGISTER 2001 user=u1 nc=2", { NO_CONTACT })
	administer("change enduser u9 --digest-password other", {}) -- a reload keeps the counts
	send("REGISTER 2001 user=u1 nc=2", { challenge { stale = true } })
	send("REGISTER 2001 user=u1 nc=3 node=2", { challenge { stale = true } })
	send("REGISTER 2001 user=u1 nc=3 from=2", { challenge { stale = true } })

	-- Without qop, it is valid once.
	send("REGISTER 2001", { challenge { stale = false } })
	send("REGISTER 2001 user=u1 nc=0", { NO_CONTACT })
	send("REGISTER 2001 user=u1 nc=0", { challenge { stale = true } })
end)

scene("Of two phones that register within a second, the later stays, also if the nodes learn late", "REG-06", function()
	check(function()
		c:cut("ccm1", "ccm2")
		peer:send_sip "REGISTER 2001 user=u1 node=2 m:<sip:a>"
		peer:send_sip "REGISTER 2001 user=u1 from=2 m:<sip:a>"
		c:heal("ccm1", "ccm2")
	end, {
		granted "sip:a", registered(ccm2, FIRST),
		granted "sip:a", registered(ccm1, SECOND),
		unregistered(ccm2, "duplicateRegistration"),
	})
	send("REGISTER 2001 user=u1 from=2 m:* Expires:0", { NO_CONTACT, unregistered(ccm1, "deviceUnregistered") })
end)

scene("Notifications, tokens and alarms of phones need no credentials", "REG-12", function()
	send("NOTIFY 7 Event:dialog", { response(200) })
	send("NOTIFY 7 Event:kpml", { response(481) })
	send("SUBSCRIBE 2001 Event:message-summary", { response(489) })
	send("REFER 7 r:<urn:X-cisco-remotecc:token-registration>", { response(202) })
	send("REFER 7 r:<urn:X-cisco-remotecc:token-registration> node=3", { NODE_IS_FULL })
	send("REFER 7 r:<cid:1> <x-cisco-alarm/>", { response(202) })
	send("REFER 7 r:<cid:1> <x-cisco-remotecc-request/>", { response(403) })
end)

scene("A Cisco phone sends keepalives to its standby, and is told of a reset", "REG-12", function()
	local contact = "m:<sip:a>" .. NAMED .. PHONE
	local keepalive = "m:<sip:a>;cisco-keep-alive" .. NAMED .. PHONE
	send("REGISTER 2001 user=u1 from=4 id=c " .. contact, { TRYING, granted "sip:a", registered(ccm1, THIRD) })
	administer("change enduser u9 --digest-password other", {})
	send("REGISTER 2001 from=4 node=2 " .. keepalive, { NO_CONTACT })
	send("REGISTER 2001 node=2 " .. keepalive, { response(200, { expires = 0 }) }) -- from an unknown address
	check(function() c:reset(PHONE) end, {
		request(THIRD, {
			uri = { text = "sip:a" },
			to = { uri = { user = ABSENT } },
			event = "service-control",
			subscription_state = "active",
			content_type = "text/plain",
			body = containing(hex "action=reset", hex "RegisterCallId={c}"),
		}),
	})
	send("REGISTER 2001 user=u1 from=4 m:* Expires:0", { NO_CONTACT, unregistered(ccm1, "callManagerReset") })
end)

scene("A phone without a binding can call with credentials, and is registered for that call", "REG-10", function()
	send("INVITE 7", { refused(503, FIRST .. ":5060 is not a trunk") })
	shows(ccm1, "SIPRegistrar", {
		process("SIPRegistrar", { about = text(ANY, ";refusals 0;stranger ", POSITIVE, " " .. FIRST .. ":5060;") }),
	})
	send("INVITE anonymous user=u1 to=1003", { admitted(ccm1, PHONE, 1), registered(ccm1, FIRST) })
	check(function() c:test_call("ccm3", "2001") end, {
		request(FIRST, { uri = { text = starting "sip:anonymous@" }, event = ABSENT, subscription_state = ABSENT }),
	})
	send("CANCEL", { unregistered(ccm1, "deviceUnregistered") })
	send("INVITE 7", { refused(503, "is not a trunk") })
end)

local function message_waiting(yes_or_no)
	return request(FIRST, {
		uri = { text = "sip:a" },
		to = { uri = { user = "2002" } },
		event = "message-summary",
		subscription_state = "active",
		content_type = "application/simple-message-summary",
		body = containing(hex("Messages-Waiting: " .. yes_or_no)),
	})
end

scene("A phone is told of its lamp, and keeps a call through its standby", "REG-10 REG-13", function()
	check(function() app:open(ccm1.phone) end, {})
	check(function() app:mwi_on(ccm1.phone, "2002") end, {})
	send("REGISTER 2002 user=u1 m:<sip:a>", { granted "sip:a", registered(ccm1, FIRST), message_waiting "yes" })
	check(function() app:mwi_off(ccm1.phone, "2002") end, { message_waiting "no" })

	send("REGISTER 2002 user=u1 m:<sip:a> node=2", { granted "sip:a" })
	send("INVITE 2002 user=u1 from=2 node=2 to=1003", { admitted(ccm2, PHONE, 2), registered(ccm2, FIRST) })
	shows(ccm2, "SIPBinding", {
		process("SIPBinding", { state = "registered", about = containing(FIRST .. ":5060;waiting 1;") }),
	})
	send("REGISTER 2002 user=u1 m:* Expires:0", { NO_CONTACT, unregistered(ccm1, "deviceUnregistered") })
	shows(ccm2, "SIPBinding", {
		process("SIPBinding", { state = "registered", about = containing(FIRST .. ":5060;contact") }),
	})
	send("REGISTER 2002 user=u1 m:<sip:a>", { granted "sip:a", registered(ccm1, FIRST) })
	check(function() c:set_line(PHONE, { cfa = "1003" }) end, {})
	check(function() c:set_line(PHONE, { cfa = "off" }) end, {})
	send("REGISTER 2002 user=u1 m:* Expires:0 node=2", { NO_CONTACT })
	send("CANCEL", { unregistered(ccm2, "deviceUnregistered") })

	-- The registered address needs no credentials. Another phone displaces it during its call.
	send("INVITE 2002 to=1003", { admitted(ccm1, PHONE, 2) })
	send("REGISTER 2001 user=u1 from=2 m:<sip:a>",
		{ granted "sip:a", unregistered(ccm1, "duplicateRegistration"), registered(ccm1, SECOND) })
	send("REGISTER 2001 user=u1 m:* Expires:0", { NO_CONTACT, unregistered(ccm1, "deviceUnregistered") })
end)

scene("Among phones with one user and a shared line, the device name decides, and then the number", "REG-02", {
	{ name = "the first of three", phones_of_u3 = { "2024", "2025", "2026" } },
	{ name = "the second of three", phones_of_u3 = { "2023", "2024", "2025" } },
	{ name = "the last of three", phones_of_u3 = { "2022", "2023", "2024" } },
}, function()
	local device = "SEP000000002024"
	send("REGISTER 2006 user=u3 node=2 m:<sip:a>" .. NAMED .. device,
		{ TRYING, granted "sip:a", registered(ccm2, FIRST, device) })
	send("INVITE 2006 node=2 to=7", { admitted(ccm2, device, 2) })
	send("REGISTER 2024 user=u3 node=2 m:<sip:b>", { granted "sip:b" })
	send("REGISTER 2024 user=u3 node=2 m:* Expires:0", { NO_CONTACT })
	send("REGISTER 2006 user=u3 node=2 m:<sip:a>;expires=0" .. NAMED .. device,
		{ TRYING, NO_CONTACT, unregistered(ccm2, "deviceUnregistered") })
end)

scene("A removed line is refused and unregistered, and the port closes after the last outside phone",
	"REG-11", function()
	local remove_line = "remove line " .. PHONE .. " 2"
	check(function()
		peer:send_sip "REGISTER 2002"
		freeze_at(ccm1.callmanager, "DaLoadReq")
		c:administer(remove_line)
	end, {})
	check(function()
		peer:send_sip "REGISTER 2002 user=u1 nc=1 m:<sip:a>"
		peer:send_sip "INVITE 2002 user=u1 nc=2 to=1003"
		thaw_batch(ccm1.callmanager)
	end, {
		response(404), response(404),
		maybe(alarm "DeviceRegistered"), maybe(alarm "DeviceUnregistered"),
	})

	administer("add line " .. PHONE .. " 2 2002", {})
	send("REGISTER 2002 user=u1 m:<sip:a>", { granted "sip:a", registered(ccm1, FIRST) })
	administer(remove_line, {
		unregistered(ccm1, starting "c"), -- callManagerRestart or configurationMismatch
		maybe(unregistered(ccm1, starting "c")),
		maybe(alarm "DeviceRegistered"),
	})
	send("INVITE 7", { refused(503, "is not a trunk") })

	-- A call is all that keeps the port of ccm1 open.
	send("REGISTER 2001 user=u1 m:<sip:a>", { granted "sip:a", registered(ccm1, FIRST) })
	administer("change siptrunk peer --pool " .. ccm2.pool, {})
	administer("remove line " .. OTHER .. " 1", {})
	administer("remove phone " .. OTHER, {})
	send("INVITE 2001 to=1003", { admitted(ccm1, PHONE, 1) })
	local simulated_phone_takes_over = {
		maybe(alarm("DeviceRegistered", { IPAddress = "127.1.0.101" })),
		maybe(alarm("EndPointTransientConnection", { IPAddress = "127.1.0.101" })),
		maybe(alarm("DeviceUnregistered", { Reason = "fallbackInitiated" })),
	}
	administer("change enduser u1 --digest-password=", simulated_phone_takes_over)
	send("OPTIONS 7", { response(200), simulated_phone_takes_over })
	send("CANCEL", { unregistered(ccm1, "noEntryInDatabase"), simulated_phone_takes_over })
	send("OPTIONS 7", simulated_phone_takes_over)
end)
