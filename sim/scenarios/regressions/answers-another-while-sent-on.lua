-- CAL-01: who answered another call while the first one was on its way to somebody else had two calls connected at once: the first
-- one could not be held just then, and was not held later. Whoever came first was not heard any more.
strict(false) -- the redirect is refused while the scenario goes on
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { one = { "ccm1" }, two = { "ccm2" } },
	pools = { one = "one", two = "two" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "one", busy_trigger = 3 },
		{ "SEP000000000003", count = 2, dn = "1003", pool = "two" },
	},
	users = {
		boss = { application = true, password = "boss", groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000003" } },
	},
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002" -- 1001 and 1002, at ccm1
local carl, dora = c:phone "SEP000000000003", c:phone "SEP000000000004" -- 1003 and 1004, at ccm2
local app = c:app("app", { user = "boss", ctimanagers = { "ccm1" } })
app:open "SEP000000000001"
app:open "SEP000000000003"
expect(app, "LineInService", times(2))

local function talk()
	local m = mark()
	carl:call "1001"
	expect(anna, "StationCallState", { state = "RingIn" }, from(m))
	anna:answer()
	expect(anna, "MediaStreamStarted", from(m))
	expect(carl, "MediaStreamStarted", from(m))
	for _, phone in ipairs { "SEP000000000001", "SEP000000000003" } do
		expect(app, "CallStateChanged", { device = phone, state = "CONNECTED" }, from(m))
	end
end

-- What is asked now reaches the other node after 800 ms. Bert calls meanwhile, and Anna answers before it is done.
local function answers_while(ask)
	local m = mark()
	c:slow("ccm1:callmanager", "ccm2:callmanager", "800ms")
	ask()
	bert:call "1001"
	expect(anna, "StationCallState", { state = "RingIn" }, within "1s", from(m))
	advance "1200ms"
	m = mark()
	anna:answer()
	expect(bert, "MediaStreamStarted", within "1s", from(m), clause "CAL-01")
	return m
end

local function over(m)
	expect(anna, "StationCallState", { state = "Hold" }, from(m), clause "CAL-01")
	never(bert, "MediaStreamStopped", within "2s", from(m), clause "CAL-01")
	c:slow("ccm1:callmanager", "ccm2:callmanager", "0s")
	for _, phone in ipairs { bert, anna } do
		m = mark()
		phone:hangup()
		expect(anna, "StationCallState", { state = "OnHook" }, from(m))
	end
	advance "1s"
end

say "Carl redirects Anna to Dora, whose phone rings."
talk()
local m = mark()
local answered = answers_while(function() app:transfer("SEP000000000003", "1004") end)
expect(dora, "StationCallState", { state = "RingIn" }, from(m))
dora:answer()
over(answered)

say "Anna's application tries to redirect Carl to an unassigned number."
talk()
over(answers_while(function() app:redirect("SEP000000000001", "777") end))
