-- CAL-01: a caller who was transferred while the new party still rang saw on her phone whom she had spoken with before, until there was an answer.
local c    = cluster "two-groups"
local anna = c:phone "SEP000000000001" -- 1001
local bert = c:phone "SEP000000000002" -- 1002
local cleo = c:phone "SEP000000000011" -- 2001

local m = mark()
anna:call "1002"
expect(bert, "StationCallState", { state = "RingIn" }, from(m))
bert:answer()
expect(anna, "MediaStreamStarted", from(m))
expect(bert, "MediaStreamStarted", from(m))
m = mark()
bert:transfer "2001"
expect(bert, "StationCallState", { state = "RingOut" }, from(m))
m = mark()
bert:transfer()
expect(anna, sequence {
	{ "StationCallState", state = "RingOut" },
	{ "StationCallInfo", called_party = "2001" },
}, from(m), clause "CAL-01")
expect(cleo, "StationCallInfo", { calling_party = "1001" }, from(m), clause "CAL-01")
anna:hangup()
