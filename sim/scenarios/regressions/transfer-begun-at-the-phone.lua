-- APP-01: who had begun a transfer or a conference at the phone on his desk could not complete it at his softphone: "the call has a
-- consult call already". So it was, too, when the softphone had been started again meanwhile.
local c = cluster "softphones"
local ben, phone = c:app "ben", c:phone "SEP000000000002"
local cleo, dan = c:phone "SEP000000000003", c:phone "SEP000000000004"

local function shows(text, m)
	expect(ben, "Shown", { text = text }, from(m), clause "APP-01")
end
local function talks_with_both(consults)
	local m = mark()
	cleo:call "1002"
	shows("1003 calls 1002", m)
	ben:answer()
	shows("connected with 1003", m)
	phone:wait_for_state "CONNECTED"
	dan:wait_for_state "IDLE"
	m = mark()
	consults()
	expect(dan, "StationCallState", { state = "RingIn" }, from(m))
	dan:answer()
	shows("connected with 1004", m)
end

expect(ben, "LineInService", { device = "SEP000000000002", node = "ccm1" })
talks_with_both(function() phone:transfer "1004" end)
local m = mark()
ben:transfer()
shows("1003 is transferred", m)
never(ben, "Shown", { text = "1004 is transferred" }, within "1s", from(m))
expect(cleo, "StationCallInfo", { called_party = "1004" }, from(m), clause "APP-01")
cleo:hangup()
expect(dan, "StationCallState", { state = "OnHook" }, from(m))

talks_with_both(function() ben:conference "1004" end)
c:kill "app:ben"
m = mark()
c:start "app:ben"
shows("connected with 1004", m)
m = mark()
ben:conference()
shows("connected with Conference", m)
