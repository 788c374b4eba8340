-- Two people with softphones: Ada's has a device of its own, Ben's controls the phone on his desk. Both do the same with
-- them: call, answer, hold, dial digits, ask a colleague and connect him, confer, park, send a call on, share a note.
local c = cluster "softphones"
local ada, ben, fay = c:app "ada", c:app "ben", c:app "fay"
local cleo, dan = c:phone "SEP000000000003", c:phone "SEP000000000004"

local function shows(who, text, m)
	return expect(who, "Shown", { text = text }, from(m), clause "APP-01 APP-02")
end
local function rings(phone, m)
	expect(phone, "StationCallState", { state = "RingIn" }, from(m), clause "APP-01 APP-02")
end

expect(ada, "LineInService")
expect(ben, "LineInService")

local m
for i, case in ipairs { { ada, "6001" }, { ben, "1002" } } do
	local desk, number = case[1], case[2]

	say(i == 1 and "The softphone has its own device." or "The softphone controls a desk phone.")
	m = mark()
	cleo:call(number)
	shows(desk, "1003 calls " .. number, m)
	desk:answer()
	shows(desk, "connected with 1003", m)
	expect(cleo, "MediaStreamStarted", from(m))
	m = mark()
	desk:note "wants a new offer"
	desk:hold()
	shows(desk, "on hold: 1003", m)
	desk:retrieve()
	shows(desk, "connected with 1003", m)
	m = mark()
	desk:transfer "Dan"
	rings(dan, m)
	shows(desk, "it rings at 1004", m)
	dan:answer()
	shows(desk, "connected with 1004", m)
	desk:transfer()
	shows(desk, "1003 is transferred", m)
	expect(dan, "StationCallInfo", { calling_party = "1003" }, from(m))
	cleo:hangup()

	m = mark()
	desk:call "1003"
	rings(cleo, m)
	cleo:answer()
	shows(desk, "connected with 1003", m)
	m = mark()
	desk:dial "12#"
	expect(cleo, "StationNotifyDtmfTone", { digits = "12#" }, from(m), clause "APP-01 APP-02")
	desk:conference "1004"
	rings(dan, m)
	dan:answer()
	shows(desk, "connected with 1004", m)
	m = mark()
	desk:conference()
	expect(dan, "MediaStreamStarted", from(m))
	expect(cleo, "MediaStreamStarted", from(m), clause "APP-01 APP-02")
	m = mark()
	cleo:hangup()
	shows(desk, "connected with 1004", m)
	dan:hangup()
	shows(desk, "the call with 1004 is over", m)

	m = mark()
	cleo:call(number)
	shows(desk, "1003 calls " .. number, m)
	desk:redirect "Dan Petrov"
	rings(dan, m)
	cleo:hangup()
	m = mark()
	cleo:call(number)
	shows(desk, "1003 calls " .. number, m)
	desk:answer()
	shows(desk, "connected with 1003", m)
	desk:park()
	shows(desk, "parked at 7700", m)
	m = mark()
	desk:unpark "7700"
	shows(desk, "connected with 1003", m)
	m = mark()
	desk:call "1004"
	shows(desk, "on hold: 1003", m)
	rings(dan, m)
	dan:answer()
	shows(desk, "connected with 1004", m)
	desk:retrieve()
	shows(desk, "on hold: 1004", m)
	shows(desk, "connected with 1003", m)
	desk:hangup()
	shows(desk, "the call with 1003 is over", m)
	desk:hangup()
	shows(desk, "the call with 1004 is over", m)
end

say "Two users share a note."
m = mark()
ada:call "6002"
shows(fay, "6001 calls 6002", m)
fay:answer()
expect(fay, "MediaStreamStarted", from(m))
fay:note "order 4711"
shows(ada, "6002 notes: order 4711", m)
ada:hangup()
shows(ada, "the call with 6002 is over", m)
m = mark()
ada:history()
local latest = expect(ada, "Shown", from(m), clause "APP-01")
assert(latest.text:find "^placed: 6002 Fay Arnault, .* order 4711$", latest.text)

say "A note is shared through the desk phone that carries the audio."
m = mark()
ada:call "1002"
shows(ben, "6001 calls 1002", m)
ben:answer()
shows(ben, "connected with 6001", m)
expect(ada, "MediaStreamStarted", from(m))
expect(c:phone "SEP000000000002", "MediaStreamStarted", from(m))
ben:note "order 4712"
shows(ada, "1002 notes: order 4712", m)
ada:note "paid"
shows(ben, "6001 notes: paid", m)
ada:hangup()
shows(ben, "the call with 6001 is over", m)

say "Ada calls a user whose directory number contains punctuation."
c:administer "change enduser eve --telephonenumber 555-2001"
m = mark()
ada:call "Eve"
shows(ada, "call: 555-2001 Eve Sato: that number cannot be dialled", m)
