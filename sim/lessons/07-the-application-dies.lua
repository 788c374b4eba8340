-- The application crashes.
lesson {
	title = "The application crashes",
	clause = "APF-03",
	text = [[
On the route point CTIRP_5000, Call Forward No Answer (CFNA) is 1007 and Call Forward On Failure
(CFOF) is 1008. The application has accepted a call from 1001, which is still ringing. The
application is about to be killed. Then 1002 will call 5000.]],
}

local c = cluster "three-nodes"
local anna = c:phone "SEP000000000001"
local ben = c:phone "SEP000000000002"
local cfna = c:phone "SEP000000000007"
local cfof = c:phone "SEP000000000008"
local ivr = c:app("ivr", { ctimanagers = { "ccm1" } })
ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" }, within "5s")
anna:call "5000"
expect(ivr, "NewCall", { device = "CTIRP_5000" }, within "5s")
ivr:accept "CTIRP_5000"
expect(anna, "StationCallState", { state = "RingOut" }, within "5s")

local first = ask("Where does the call from 1001 go?",
	{ "1007, the CFNA number", "1008, the CFOF number", "it is dropped", "it keeps ringing" })
local second = ask("Where does the later call from 1002 go?",
	{ "1007, the CFNA number", "1008, the CFOF number", "the caller hears a busy tone" })

local m = mark()
c:kill "app:ivr"
expect(cfof, "StationCallState", { state = "RingIn" }, within "10s", from(m), clause "APF-03")
m = mark()
ben:call "5000"
expect(cfna, "StationCallState", { state = "RingIn" }, within "10s", from(m), clause "APF-04")

reveal(first, "1008, the CFOF number",
	"CFOF applies to calls that were waiting at the route point, without terminated media, " ..
	"when the application failed.")
reveal(second, "1007, the CFNA number",
	"CFNA applies to calls that arrive while no application has the route point open. They " ..
	"are forwarded immediately, without ringing.")
