-- SCCP and SIP phones reply to XSI objects. The reply is in the response, so only the sender gets it.
local c   = cluster "sip-phones"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" }, extended = true })

local function replies(phone, object, reply)
	local m = mark()
	local xml = '<?xml version="1.0" encoding="utf-8"?>\n' .. reply .. "\n"
	local hex = xml:gsub(".", function(byte) return ("%02x"):format(byte:byte()) end)
	ivr:passthrough(phone, object)
	expect(ivr, "Response", { result = "SUCCESS", data = hex }, from(m), clause "DEV-12")
end

local m = mark()
for _, phone in ipairs { "SEP000000000001", "SEP000000000005" } do
	ivr:open(phone)
	expect(ivr, "LineInService", { device = phone }, from(m))
	replies(phone, "<CiscoIPPhoneExecute><ExecuteItem URL='Init:Services'/></CiscoIPPhoneExecute>",
		'<CiscoIPPhoneResponse><ResponseItem URL="Init:Services" Data="Success" Status="0"/></CiscoIPPhoneResponse>')
	replies(phone, "<CiscoIPPhoneExecute><ExecuteItem URL='SoftKey:Answer'/></CiscoIPPhoneExecute>",
		'<CiscoIPPhoneResponse><ResponseItem URL="SoftKey:Answer" Data="Failure" Status="6"/></CiscoIPPhoneResponse>')
	replies(phone, "<CiscoIPPhoneText>", '<CiscoIPPhoneError Number="1"/>')
end
never(ivr, "DeviceDataPassThroughEvent", within "300ms", from(m), clause "DEV-12")
