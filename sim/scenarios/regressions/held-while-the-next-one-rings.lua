-- CAL-01: a caller held a call and spoke in another one when the held party sent her on to a phone that rang. She heard it ring over her
-- conversation, and hanging up ended the held call instead of the one in which she was.
local c    = cluster "two-groups"
local anna = c:phone "SEP000000000001" -- 1001
local bert = c:phone "SEP000000000002" -- 1002
local carl = c:phone "SEP000000000003" -- 1003
local cleo = c:phone "SEP000000000011" -- 2001
local dora = c:phone "SEP000000000012" -- 2002

local function talk(caller, number, called)
	local m = mark()
	caller:call(number)
	expect(called, "StationCallState", { state = "RingIn" }, from(m))
	called:answer()
	expect(caller, "MediaStreamStarted", from(m))
	expect(called, "MediaStreamStarted", from(m))
end

local function sent_on(party, number, to)
	local m = mark()
	party:transfer(number)
	expect(to, "StationCallState", { state = "RingIn" }, from(m))
	expect(party, "StationCallState", { state = "RingOut" }, from(m))
	m = mark()
	party:transfer()
	expect(party, "StationCallState", { state = "OnHook" }, from(m))
	return m
end

talk(anna, "1002", bert)
local m = mark()
anna:hold()
expect(anna, "StationCallState", { state = "Hold" }, from(m))
talk(anna, "2001", cleo)
m = sent_on(bert, "2002", dora)
expect(anna, "StationCallInfo", { called_party = "2002" }, from(m), clause "CAL-01")
never(anna, "StationStartTone", within "1s", from(m), clause "CAL-01")
m = mark()
anna:hangup()
expect(cleo, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-01")
never(dora, "StationCallState", within "1s", from(m), clause "CAL-01")
anna:hangup()
expect(dora, "StationCallState", { state = "OnHook" }, from(m))

say "She is redirected first, and then answers another call."
talk(anna, "1002", bert)
m = sent_on(bert, "2002", dora)
expect(anna, "StationStartTone", { tone = "AlertingTone" }, from(m))
talk(carl, "1001", anna)
m = mark()
anna:hangup()
expect(carl, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-01")
m = mark()
anna:resume()
expect(anna, "StationDisplayPromptStatus", { text = "Nobody Has Answered Yet" }, from(m))
m = mark()
dora:answer()
expect(dora, "StationCallState", { state = "Connected" }, from(m))
expect(anna, "StationCallState", { state = "Hold" }, from(m))
m = mark()
anna:resume()
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
