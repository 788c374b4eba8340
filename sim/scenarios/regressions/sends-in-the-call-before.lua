-- CAL-01: who had gone back to another call heard nobody there: the other side of the call before said only then where it listens,
-- and the phone sent there, and listened no longer.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { one = { "ccm1" }, two = { "ccm2" } },
	pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "one" },
		{ "SEP000000000003", dn = "1003", pool = "two" },
	},
	users = {
		boss = { application = true, password = "boss", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } },
	},
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002" -- 1001 and 1002, at ccm1
local carl = c:phone "SEP000000000003" -- 1003, at ccm2
local app = c:app("app", { user = "boss", ctimanagers = { "ccm1" } })
app:open "SEP000000000001"
expect(app, "LineInService")

for _, phone in ipairs { carl, bert } do
	local m = mark()
	phone:call "1001"
	expect(anna, "StationCallState", { state = "RingIn" }, from(m))
	anna:answer()
	expect(phone, "MediaStreamStarted", from(m))
end

-- Anna resumes the call with Carl, which takes its time. It is about to be sent on, and cannot be held, when she goes back to Bert.
c:slow("ccm1:callmanager", "ccm2:callmanager", "800ms")
local m = mark()
anna:resume()
expect(anna, "StationCallState", { state = "Connected" }, within "1s", from(m))
advance "300ms"
expect_refused(function() app:redirect("SEP000000000001", "777", { party = "1003" }) end, "REDIRECT_CALL_UNKNOWN_DESTINATION")
advance "300ms"
m = mark()
anna:resume()
expect(bert, "MediaStreamStarted", within "1s", from(m))
never(bert, "MediaStreamStopped", within "3s", from(m), clause "CAL-01")
