-- CAL-04: who answered another call while in a preserved one, which cannot be held, had two calls connected from then on, and no voice
-- in the first. It ends with its stream.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" }, groups = { one = { "ccm1" }, two = { "ccm2" } }, pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "one" },
		{ "SEP000000000002", dn = "1002", pool = "one", sip = true, model = 7961 },
		{ "SEP000000000003", dn = "1003", pool = "one" },
		{ "SEP000000000004", dn = "1004", pool = "two" },
	},
	users = {
		boss = { application = true, password = "boss", groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002" } },
	},
}
]])
local bert, carl = c:phone "SEP000000000003", c:phone "SEP000000000004" -- 1003, at ccm1; 1004, at ccm2
local app = c:app("app", { user = "boss", ctimanagers = { "ccm1" } })

for _, is in ipairs { { "SEP000000000001", "1001", "StationSetRinger" }, { "SEP000000000002", "1002", "SipInvite" } } do
	local device, dn, rings = is[1], is[2], is[3]
	local anna = c:phone(device)

	local m = mark()
	app:open(device)
	expect(app, "LineInService", { device = device }, from(m))
	m = mark()
	carl:call(dn)
	expect(anna, rings, from(m))
	anna:answer()
	expect(anna, "MediaStreamStarted", from(m))
	expect(carl, "MediaStreamStarted", from(m))
	advance "1s"
	c:kill("ccm2", "callmanager")
	advance "4s"
	m = mark()
	bert:call(dn)
	expect(anna, rings, from(m))
	anna:answer()
	expect(bert, "MediaStreamStarted", from(m))
	expect(app, "CallClosed", { device = device }, from(m), clause "CAL-04")
	never(bert, "MediaStreamStopped", within "3s", from(m), clause "CAL-04")
	anna:hangup()
	expect(bert, "StationCallState", { state = "OnHook" }, from(m))
	m = mark()
	c:start("ccm2", "callmanager")
	expect(carl, "StationRegisterAck", from(m))
end
