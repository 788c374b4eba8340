-- WebDialer gives the same result for a SIP phone as for an SCCP phone if the destination is invalid, busy or
-- unregistered.
local c = cluster([[
return {
	nodes = { { "ccm1", webdialer = true } },
	groups = { devices = { "ccm1" } },
	pools = { devices = "devices" },
	phones = {
		{ "SEP000000000001", dn = "1001", model = 8845 },
		{ "SEP000000000002", dn = "1002" },
		{ "SEP000000000003", lines = { { dn = "1003", busy_trigger = 1 } } },
		{ "SEP000000000004", dn = "1004" },
	},
	ports = { { "CTIP_6001", dn = "6001" } },
	users = {
		sip = { password = "secret", devices = { "SEP000000000001" } },
		ivr = { password = "ivr", devices = { "CTIP_6001" }, groups = { "Standard CTI Enabled" } },
		sccp = { password = "secret", devices = { "SEP000000000002" } },
	},
}
]])
local web = c:app "ccm1:webdialer"

local function call(user, number, code, text)
	local m = mark()
	web:make_call(user, "secret", number)
	expect(web, "WebdialerAnswer", { user = user, code = code, text = text }, from(m),
		clause "APP-06")
end

expect(web, "Shown", { text = "connected to the CTIManager of node 1" })
c:phone("SEP000000000003"):call "1004"
expect(c:phone "SEP000000000004", "StationCallState", { state = "RingIn" })

for _, user in ipairs { "sccp", "sip" } do
	call(user, "9999", 7, "9999 cannot be reached.")
	call(user, "1003", 7, "1003 is busy.")
	call(user, "6001", 7, "6001 cannot be reached.")
end
call("sip", "1002", 0, "Calling 1002 from SEP000000000001, line 1001.")

say "A failure of the caller's own phone is not reported as a failure of the destination."
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "CTIP_6001"
expect(ivr, "LineInService")
local m = mark()
web:make_call("sccp", "secret", "6001")
expect(ivr, "NewCall", from(m))
c:kill "phones"
expect(web, "WebdialerAnswer", { user = "sccp", code = 1 }, within "5s", from(m), clause "APP-06")
