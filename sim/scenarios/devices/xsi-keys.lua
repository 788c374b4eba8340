-- An extended provider dials and presses keys on SCCP and SIP phones with CiscoIPPhoneExecute.
local c = cluster [[ return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	dial_rules = { office = { "1... 0" } },
	phones = {
		{ "SEP000000000001", model = 7970, sip = true, dial_rules = "office", dn = "1001" },
		{ "SEP000000000005", dn = "1005" },
	},
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" },
		devices = { "SEP000000000001", "SEP000000000005" } } },
} ]]
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" }, extended = true })
local numbers = { SEP000000000001 = "1001", SEP000000000005 = "1005" }

local function execute(phone, uris)
	local m = mark()
	local items = uris:gsub("%S+", "<ExecuteItem URL='%0'/>")
	ivr:passthrough(phone, "<CiscoIPPhoneExecute>" .. items .. "</CiscoIPPhoneExecute>")
	return m
end

local function reaches(m, state, ...)
	for _, phone in ipairs { ... } do
		expect(ivr, "CallStateChanged", { device = phone, state = state }, from(m), clause "DEV-12")
	end
	settle "5s" -- the application can learn of a call state before the phone does
end

local function calls(a, b)
	reaches(execute(a, "Dial:" .. numbers[b] .. ":1:Example/App"), "RINGBACK", a)
	reaches(execute(b, "SoftKey:Answer"), "CONNECTED", a, b)
	reaches(execute(a, "Key:Hold"), "ONHOLD", a)
	reaches(execute(a, "Key:Hold"), "CONNECTED", a)
	reaches(execute(a, "SoftKey:Hold"), "ONHOLD", a)
	reaches(execute(a, "SoftKey:Resume"), "CONNECTED", a)
	reaches(execute(a, "SoftKey:EndCall"), "IDLE", a, b)

	execute(a, "Key:Speaker Key:KeyPad1 Key:KeyPad0")
	reaches(execute(a, "Key:KeyPad0 key:keypad" .. numbers[b]:sub(4)), "RINGBACK", a)
	reaches(execute(b, "Key:Headset"), "CONNECTED", a, b)
	reaches(execute(a, "Key:Speaker"), "IDLE", a, b)
end

for _, phone in ipairs { "SEP000000000001", "SEP000000000005" } do
	ivr:open(phone)
	expect(ivr, "LineInService", { device = phone })
end
calls("SEP000000000001", "SEP000000000005")
calls("SEP000000000005", "SEP000000000001")
