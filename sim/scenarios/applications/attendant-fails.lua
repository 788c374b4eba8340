-- Rita talks with somebody and others wait for her when her CTIManager, the queue's CallManager, her own and her console die.
-- She is told each time what became of whom; who calls while nobody looks after the queue rings at her phone.
local c = cluster "reception"
local rita, phone = c:app "rita", c:phone "SEP000000000001"
local ada, ben, eve = c:phone "SEP000000000002", c:phone "SEP000000000003", c:phone "SEP000000000006"

local function shows(text, m)
	return expect(rita, "Shown", { text = text }, within "10s", from(m), clause "APP-08")
end
local function waits(who, number)
	local m = mark()
	who:call "5000"
	shows(number .. " is waiting", m)
	expect(who, "MediaStreamStarted", from(m))
end

expect(rita, "LineInService", { device = "CTIRP_5000" })
expect(rita, "Shown", { text = "6 of 6 phones that are watched are in service" })
waits(ada, "1002")
local m = mark()
rita:take()
shows("connected with 1002", m)
waits(ben, "1003")

say "The attendant's CTIManager fails: her call continues, and she can still answer queued calls."
m = mark()
c:kill("ccm1", "ctimanager")
shows("the CTIManager of node 1 is lost; going to the next one", m)
shows("the call with 1002 is back", m)
expect(rita, "ExistingCall", { device = "CTIRP_5000" }, from(m))
m = mark()
rita:take()
shows("connected with 1003", m)
shows("on hold: 1002", m)
rita:hangup()

say "The queue's CallManager fails: the queued caller is notified, and the next call is queued on another node."
waits(eve, "1006")
m = mark()
c:kill("ccm2", "callmanager")
shows("1006 waits no longer: the queue's CallManager has failed", m)
expect(eve, "MediaStreamStopped", from(m), clause "APP-08")
shows("CTIRP_5000 is in service at node 1", m)
eve:hangup()
waits(eve, "1006")

say "The CallManager of the attendant's phone fails: her call continues."
m = mark()
rita:retrieve()
shows("connected with 1002", m)
m = mark()
c:start("ccm2", "callmanager")
expect(c, "SDLLinkISV", { NodeID = "ccm1", RemoteNodeID = "2" }, from(m))
m = mark()
c:kill("ccm1", "callmanager")
shows("the CallManager of the call with 1002 has failed: you can go on talking, and hang up at the phone", m)
shows("CTIRP_5000 is in service at node 2", m)
phone:hangup()
shows("SEP000000000001 is in service at node 2", m)

say "The console fails: new calls ring at the attendant's phone, and the console shows them after a restart."
ben:wait_for_node "ccm2"
eve:wait_for_node "ccm2"
m = mark()
c:kill "app:rita"
ben:call "5000"
expect(phone, "StationCallState", { state = "RingIn" }, from(m), clause "APP-08")
phone:answer()
c:start "app:rita"
shows("connected with 1003", m)
rita:redirect "1006"
expect(eve, "StationCallState", { state = "RingIn" }, from(m), clause "APP-08")
shows("1003 is sent on", m)
m = mark()
rita:history()
eventually(function() return seen(rita, "Shown", from(m)) > 1 end, clause "APP-08") -- and those from before

say "No CTIManager is left: the console cannot tell which colleagues are free."
m = mark()
c:kill("ccm2", "ctimanager")
shows("nothing is known of the 6 phones that are watched", m)
