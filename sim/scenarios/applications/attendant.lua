-- The reception of a company: callers hear a greeting and wait; Rita takes them, looks up whom they want, and puts them
-- through, asks first, parks them, or sends them on without having taken them.
local c = cluster "reception"
local rita = c:app "rita"
local phone = c:phone "SEP000000000001"
local ada, ben, eve, fay = c:phone "SEP000000000002", c:phone "SEP000000000003", c:phone "SEP000000000006",
	c:phone "SEP000000000011"

local function shows(text, m)
	return expect(rita, "Shown", { text = text }, from(m), clause "APP-05")
end
local function rings(who, m)
	expect(who, "StationCallState", { state = "RingIn" }, from(m), clause "APP-05")
end

expect(rita, "LineInService", { device = "CTIRP_5000" })
expect(rita, "Shown", { text = "6 of 6 phones that are watched are in service" }, clause "APP-05")

local m = mark()
ada:call "5000"
shows("1002 is waiting", m)
expect(ada, "MediaHeard", { said = "Good day. Please hold the line, somebody will be with you in a moment." },
	from(m), clause "APP-05")
fay:call "5000"
shows("2001 is waiting", m)

m = mark()
rita:take()
shows("connected with 1002", m)
expect(ada, "MediaStreamStarted", from(m), clause "APP-05")
rita:search "ben"
expect(rita, "Response", { person = "Ben Okri", dn = "1003" }, from(m), clause "APP-05")
rita:redirect "1003"
rings(ben, m)
ben:answer()
expect(ada, "StationCallInfo", { called_party = "1003" }, from(m), clause "APP-05")

m = mark()
rita:take { party = "2001" }
shows("connected with 2001", m)
rita:transfer "1006"
rings(eve, m)
eve:answer()
shows("connected with 1006", m)
rita:transfer()
shows("2001 is transferred", m)
expect(fay, "StationCallInfo", { called_party = "1006" }, from(m), clause "APP-05")
fay:hangup()
ada:hangup()

m = mark()
ada:call "5000"
shows("1002 is waiting", m)
rita:redirect("1006", { party = "1002" })
rings(eve, m)
shows("1002 is sent on", m)
ada:hangup()
m = mark()
ada:call "5000"
shows("1002 is waiting", m)
rita:take()
shows("connected with 1002", m)
rita:park()
shows("parked at 7700", m)
ada:hangup()
m = mark()
ada:call "5000"
shows("1002 is waiting", m)
ada:hangup()
shows("1002 has hung up while waiting", m)
