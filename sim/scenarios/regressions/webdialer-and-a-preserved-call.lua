-- APP-06 CAL-04: the CallManager of a call that was made by a click dies. It can be ended at the phone only; who wants to end it
-- by a click was told to try again, which never helps.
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

expect(dialer, "ProviderInService")
local m = mark()
dialer:make_call("anna", "secret", "1002")
expect(dialer, "WebdialerAnswer", { code = 0 }, from(m), clause "APP-06")
expect(other, "StationCallState", { state = "RingIn" }, from(m))
other:answer()
expect(phone, "MediaStreamStarted", from(m))
expect(other, "MediaStreamStarted", from(m))
m = mark()
c:kill("ccm1", "callmanager")
expect(dialer, "DeviceOutOfService", { device = "SEP000000000001" }, from(m))
dialer:end_call("anna", "secret")
expect(dialer, "WebdialerAnswer", {
	code = 6,
	text = "SEP000000000001 is not in service now. If a call goes on there, hang up at the phone; then try again.",
}, within "15s", from(m), clause "APP-06 CAL-04")
