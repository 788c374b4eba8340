-- The application hangs.
lesson {
	title = "The application hangs",
	clause = "APF-02",
	text = [[
The application has requested a heartbeat interval of 5 s. It has accepted a call at CTIRP_5000,
whose Call Forward On Failure number is 1008. The application is about to be frozen: its
connection will stay open, but it will send nothing.]],
}

local c = cluster "three-nodes"
local anna = c:phone "SEP000000000001"
local cfof = c:phone "SEP000000000008"
local ivr = c:app("ivr", { ctimanagers = { "ccm1" }, heartbeat = "5s" })
ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" }, within "5s")
anna:call "5000"
expect(ivr, "NewCall", { device = "CTIRP_5000" }, within "5s")
ivr:accept "CTIRP_5000"
expect(anna, "StationCallState", { state = "RingOut" }, within "5s")

local early = ask("What happens in the first 5 s?",
	{ "nothing", "the call goes to 1008", "the provider is closed" })
local when = ask("When does 1008 ring?",
	{ "immediately", "after 5 s", "after about 10 s", "never: the connection is still open" })
local how = ask("When would 1008 ring if the application were killed instead?",
	{ "immediately", "after 5 s", "after about 10 s" })

local m = mark()
c:freeze "app:ivr"
never(cfof, "StationCallState", { state = "RingIn" }, within(scaled "5s"), after(m), clause "APF-06")
expect(c, "CtiProviderCloseHeartbeatTimeout", {}, within(scaled "12s"), from(m), clause "APF-02")
expect(cfof, "StationCallState", { state = "RingIn" }, within "5s", from(m), clause "APF-03")

reveal(early, "nothing",
	"One missed heartbeat does not count as a failure.")
reveal(when, "after about 10 s",
	"After two intervals without a message, CTIManager declares the application failed and " ..
	"raises the alarm CtiProviderCloseHeartbeatTimeout.")
reveal(how, "immediately",
	"A killed program's connection closes, which is detected within milliseconds. Only a " ..
	"hang requires a timeout.")
