-- CAL-06, DEV-01: a phone had the same number twice, in two partitions. Its application got only the first of the two lines, and heard nothing
-- of calls to the other one.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { all = { "ccm1", "ccm2" } },
	pools = { all = "all" },
	partitions = { "staff", "guests" },
	search_spaces = { staff = { "staff" }, guests = { "guests" } },
	phones = {
		{ "SEP000000000001", lines = { { dn = "2001", partition = "staff" }, { dn = "2001", partition = "guests" } } },
		{ "SEP000000000002", dn = "1002", css = "staff" },
		{ "SEP000000000003", dn = "1003", css = "guests" },
	},
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
}
]])
local called = c:phone "SEP000000000001"
local ivr    = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2" } })

-- The line on which the application hears of a call by that phone.
local function line_called_by(name)
	local caller, m = c:phone(name), mark()

	caller:call "2001"
	expect(called, "StationCallState", { state = "RingIn" }, from(m))
	local call = expect(ivr, "NewCall", { dn = "2001" }, from(m), clause "CAL-06")
	caller:hangup()
	expect(ivr, "CallClosed", from(m))
	return call.line_handle
end

local m = mark()
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { dn = "2001" }, times(2), from(m), clause "DEV-01")
local of_staff, of_guests = line_called_by "SEP000000000002", line_called_by "SEP000000000003"
assert(of_staff ~= of_guests, "both lines have the same handle")

-- While they are opened anew it has them, and cannot open them once more.
m = mark()
c:slow("ccm2:ctimanager", "app:ivr", "500ms")
c:kill "ccm1:ctimanager"
expect(ivr, "DeviceInService", within "20s", from(m), clause "CTF-03")
ivr:lineopen("SEP000000000001", "2001")
expect(ivr, "Response", { result = "LINE_ALREADY_OPENED" }, from(m))
c:slow("ccm2:ctimanager", "app:ivr", "0")
expect(ivr, "LineInService", { dn = "2001" }, times(2), from(m), clause "CTF-03")
assert(line_called_by "SEP000000000003" == of_guests, "the lines were swapped")
