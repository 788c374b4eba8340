-- APP-08: a softphone's CallManager dies, and one can go on talking. The next call comes at the same port of its device, which has
-- one for all its calls: nothing is left of the first one then, and the softphone showed it for ever.
local c    = cluster "softphones"
local ada  = c:app "ada"
local dora = c:phone "SEP000000000011"

local function shows(text, m)
	expect(ada, "Shown", { text = text }, from(m), clause "APP-08")
end

expect(ada, "LineInService", { node = "ccm1" })
local m = mark()
ada:call "2001"
expect(dora, "StationCallState", { state = "RingIn" }, from(m))
dora:answer()
expect(dora, "MediaStreamStarted", from(m))
settle "5s"
m = mark()
c:kill("ccm1", "callmanager")
shows("the CallManager of the call with 2001 has failed: you can go on talking, and hang up", m)
shows("CTIP_6001 is in service at node 2", m)

c:phone "SEP000000000003":wait_for_node "ccm2"
m = mark()
c:phone "SEP000000000003":call "6001"
shows("1003 calls 6001", m)
ada:answer()
shows("connected with 1003", m)
shows("the call with 2001 is over", m)
