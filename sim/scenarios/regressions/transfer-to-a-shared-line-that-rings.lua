-- CAL-01: a call could not be transferred to a shared line before somebody there had answered, be it by a phone or by an
-- application: the transfer was refused as if another one were under way.
local c    = cluster "dial-plan"
local free = c:phone "SEP000000000005" -- 3005, at ccm1
local desk = c:phone "SEP000000000013" -- 3013, at ccm2
local boss = c:phone "SEP000000000001" -- 1001, at ccm1
local west, east, north = c:phone "SEP000000000020", c:phone "SEP000000000021", c:phone "SEP000000000022" -- 3020, all three
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
c:set_line("SEP000000000020", { ring = 60 }) -- not sent on while it rings here
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { device = "SEP000000000001" })

local function all(event, fields, m)
	for _, phone in ipairs { west, east, north } do
		expect(phone, event, fields, from(m), clause "CAL-01")
	end
end

-- The caller is at another node than who transfers him, and than who answers.
local m = mark()
free:call "3013"
expect(desk, "StationCallState", { state = "RingIn" }, from(m))
desk:answer()
expect(free, "MediaStreamStarted", from(m))
expect(desk, "MediaStreamStarted", from(m))
m = mark()
desk:transfer "3020"
all("StationCallState", { state = "RingIn" }, m)
settle "1s"
m = mark()
desk:transfer()
expect(desk, "StationCallState", { state = "OnHook" }, from(m), times(2), clause "CAL-01")
expect(free, "StationCallState", { state = "RingOut" }, from(m), clause "CAL-01")
all("StationCallInfo", { calling_party = "3005" }, m)
never(west, "StationCallState", { state = "OnHook" }, within "1s", from(m), clause "CAL-01")
m = mark()
north:answer()
expect(north, "MediaStreamStarted", from(m), clause "CAL-01")
expect(free, "MediaStreamStarted", from(m), clause "CAL-01")
expect(west, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-01")
expect(east, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-01")
north:hangup()
expect(free, "StationCallState", { state = "OnHook" }, from(m))

-- By an application; the caller hangs up before anybody has answered.
m = mark()
boss:call "3005"
expect(free, "StationCallState", { state = "RingIn" }, from(m))
free:answer()
expect(boss, "MediaStreamStarted", from(m))
expect(ivr, "CallStateChanged", { state = "CONNECTED" }, from(m))
m = mark()
ivr:consult("SEP000000000001", "3020")
all("StationCallState", { state = "RingIn" }, m)
settle "1s"
m = mark()
ivr:complete "SEP000000000001"
expect(boss, "StationCallState", { state = "OnHook" }, from(m), times(2), clause "CAL-01")
all("StationCallInfo", { calling_party = "3005" }, m)
free:hangup()
all("StationCallState", { state = "OnHook" }, m)
