-- A user asks somebody before he transfers a call, transfers to a phone that only rings, and transfers directly two
-- calls that he has already. A transfer that cannot be is refused, and changes nothing.
local c    = cluster "two-groups"
local anna = c:phone "SEP000000000001" -- 1001, at ccm1
local bert = c:phone "SEP000000000002" -- 1002, at ccm1
local carl = c:phone "SEP000000000003" -- 1003, at ccm1
local cleo = c:phone "SEP000000000011" -- 2001, at ccm2

local function talk(a, number, b)
	local m = mark()
	a:call(number)
	expect(b, "StationCallState", { state = "RingIn" }, from(m))
	b:answer()
	expect(a, "MediaStreamStarted", from(m))
	expect(b, "MediaStreamStarted", from(m))
end

say "Anna calls Bert, who consults Cleo and transfers the call to her."
talk(anna, "1002", bert)
local m = mark()
bert:transfer "2001"
expect(bert, "StationCallState", { state = "Hold" }, from(m), clause "CAL-01")
expect(cleo, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
cleo:answer()
expect(bert, "MediaStreamStarted", from(m), clause "CAL-01")
settle "3s"
m = mark()
bert:transfer()
expect(bert, "StationCallState", { state = "OnHook" }, from(m), times(2), clause "CAL-01")
expect(cleo, "StationCallInfo", { calling_party = "1001" }, from(m), clause "CAL-01")
expect(anna, "StationCallInfo", { called_party = "2001" }, from(m), clause "CAL-01")
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
expect(cleo, "MediaStreamStarted", from(m), clause "CAL-01")

say "A third node is not in the call path, so its failure has no effect."
c:kill("ccm3", "callmanager")
never(anna, "MediaStreamStopped", within "2s", clause "CAL-02")
m = mark()
cleo:hangup()
expect(anna, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-01")
c:start("ccm3", "callmanager")

say "A transfer before dialing is rejected, and the first call stays on hold."
talk(anna, "1002", bert)
m = mark()
bert:transfer()
expect(bert, "StationCallState", { state = "OffHook" }, from(m), clause "CAL-01")
expect_refused(function() bert:transfer() end, "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE")
expect(bert, "StationDisplayPromptStatus", from(m), clause "CAL-01")
bert:hangup()
expect(bert, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-01")
m = mark()
bert:resume()
expect(bert, "StationCallState", { state = "Connected" }, from(m), clause "CAL-01")
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")

say "Anna is transferred to a ringing phone and hears ringback."
m = mark()
bert:transfer "2001"
expect(cleo, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
settle "3s"
bert:transfer()
expect(anna, "StationCallState", { state = "RingOut" }, from(m), clause "CAL-01")
cleo:answer()
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
settle "3s"

say "Carl connects two of his calls with a direct transfer."
m = mark()
anna:hangup()
expect(cleo, "StationCallState", { state = "OnHook" }, from(m))
talk(anna, "1003", carl)
carl:hold()
settle "3s"
talk(carl, "2001", cleo)
m = mark()
carl:select "1001"
settle "10s"
carl:dirtrfr()
expect(carl, "StationCallState", { state = "OnHook" }, from(m), times(2), clause "CAL-01")
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
expect(cleo, "MediaStreamStarted", from(m), clause "CAL-01")
m = mark()
anna:hangup()
expect(cleo, "StationCallState", { state = "OnHook" }, from(m))
