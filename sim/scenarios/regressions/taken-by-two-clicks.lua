-- APP-05: a second click on "take" sent for the same caller again, or for the next one as the first was on his way. The attendant's
-- console forgot the first one, whose call rang at her phone instead of being answered.
local c = cluster "reception"
local rita, ada, ben = c:app "rita", c:phone "SEP000000000002", c:phone "SEP000000000003"

local function shows(text, m)
	expect(rita, "Shown", { text = text }, from(m), clause "APP-05")
end

for _, device in ipairs { "CTIRP_5000", "SEP000000000001" } do
	expect(rita, "LineInService", { device = device })
end
local m = mark()
ada:call "5000"
shows("1002 is waiting", m)
c:slow("app:rita", "ccm1:ctimanager", "50ms")
rita:take()
expect_refused(function() rita:take() end, "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE")
shows("connected with 1002", m)

m = mark()
ada:hangup()
shows("the call with 1002 is over", m)
ada:call "5000"
shows("1002 is waiting", m)
ben:call "5000"
shows("1003 is waiting", m)
rita:take()
rita:take()
shows("connected with 1002", m)
shows("connected with 1003", m)
