-- APP-06: WebDialer's CTIManager dies during a call that was made by a click, and the phone hangs up and goes home while the next
-- CTIManager opens its line: that is refused. From then on nobody could call from that phone by a click.
local c = cluster([[
return {
	nodes = { { "ccm1", webdialer = true }, "ccm2" },
	groups = { all = { "ccm1", "ccm2" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	users = { anna = { password = "secret", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
}
]])
local dialer, phone, other = c:app "ccm1:webdialer", c:phone "SEP000000000001", c:phone "SEP000000000002"

local function calls_by_click()
	local m = mark()
	dialer:make_call("anna", "secret", "1002")
	expect(dialer, "WebdialerAnswer", { code = 0 }, from(m), clause "APP-06")
	expect(other, "StationCallState", { state = "RingIn" }, from(m))
	other:answer()
	expect(phone, "StationCallState", { state = "Connected" }, from(m))
end

expect(dialer, "ProviderInService")
c:kill("ccm1", "callmanager")
expect(phone, "StationRegisterAck", { node = "ccm2" })
expect(other, "StationRegisterAck", { node = "ccm2" })
calls_by_click()
local m = mark()
c:start("ccm1", "callmanager")
advance(scaled "61s") -- until the phone has polled it
c:slow("ccm2:ctimanager", "ccm2:callmanager", "1s")
c:kill("ccm1", "ctimanager")
expect(dialer, "DeviceInService", { node = "ccm2" }, within "10s", from(m))
phone:hangup()
expect(phone, "StationRegisterAck", { node = "ccm1" }, from(m))
settle "5s"
calls_by_click()
