-- Two people talk by softphone, Ada on a device of her own, Ben by the phone on his desk, when their CTIManager, their
-- CallManager and the softphones themselves die. Nobody is cut off who need not be, and each is told what he can still do.
local c   = cluster "softphones"
local ada, ben = c:app "ada", c:app "ben"
local cleo, dan, eve = c:phone "SEP000000000003", c:phone "SEP000000000004", c:phone "SEP000000000011"

local function shows(who, text, m)
	return expect(who, "Shown", { text = text }, from(m), clause "APP-08")
end
-- desk calls phone, and they talk.
local function talk(desk, phone, number)
	local m = mark()
	desk:call(number)
	expect(phone, "StationCallState", { state = "RingIn" }, from(m))
	phone:answer()
	shows(desk, "connected with " .. number, m)
	expect(phone, "MediaStreamStarted", from(m))
end

expect(ada, "LineInService", { node = "ccm1" })
expect(ben, "LineInService", { node = "ccm1" })
talk(ada, cleo, "1003")
talk(ben, dan, "1004")

say "The CTIManagers fail in turn: the calls continue, and the softphones recover them."
local m = mark()
c:kill("ccm1", "ctimanager")
shows(ada, "the CTIManager of node 1 is lost; going to the next one", m)
shows(ada, "the call with 1003 is back", m)
c:start("ccm1", "ctimanager")
m = mark()
c:kill("ccm2", "ctimanager")
shows(ada, "the call with 1003 is back", m)
shows(ben, "the call with 1004 is back", m)
ada:hold()
ben:hold()
shows(ada, "on hold: 1003", m)
shows(ben, "on hold: 1004", m)
ada:retrieve()
ben:retrieve()
shows(ada, "connected with 1003", m)
shows(ben, "connected with 1004", m)
expect(dan, "MediaStreamStarted", from(m))
settle "5s"

say "Their CallManager fails: the calls continue until Ada hangs up in the softphone and Ben on his phone."
m = mark()
c:kill("ccm1", "callmanager")
shows(ada, "the CallManager of the call with 1003 has failed: you can go on talking, and hang up", m)
shows(ben, "the CallManager of the call with 1004 has failed: you can go on talking, and hang up at the phone", m)
shows(ada, "CTIP_6001 is in service at node 2", m)
never(cleo, "MediaStreamStopped", within "2s", from(m), clause "APP-08")
ada:hangup()
expect(cleo, "MediaStreamStopped", from(m), clause "APP-08")
shows(ada, "the call with 1003 is over", m)
c:phone "SEP000000000002":hangup()
shows(ben, "SEP000000000002 is in service at node 2", m)
shows(ben, "the call with 1004 is over", m)

say "The other party's CallManager fails: hanging up is the only operation that still works."
talk(ben, eve, "2001")
settle "5s" -- a call whose set-up is not over is not kept
m = mark()
c:kill("ccm3", "callmanager")
settle "5s"
ben:hold()
shows(ben, "hold: the request cannot be carried out in this state; if the other side's CallManager has failed, you can go on " ..
	"talking, and hang up", m)
ben:hangup()
expect(eve, "MediaStreamStopped", from(m), clause "APP-08")

say "The softphones fail and restart: Ben recovers his call, and Ada calls again."
talk(ada, cleo, "1003")
talk(ben, dan, "1004")
m = mark()
c:kill "app:ada"
c:kill "app:ben"
expect(cleo, "StationCallState", { state = "OnHook" }, from(m), clause "APP-08")
m = mark()
c:start "app:ada"
c:start "app:ben"
shows(ben, "connected with 1004", m)
ben:hangup()
expect(dan, "StationCallState", { state = "OnHook" }, from(m), clause "APP-08")
expect(ada, "LineInService", { node = "ccm2" }, from(m), clause "APP-08")
talk(ada, cleo, "1003")
ada:hangup()
shows(ada, "the call with 1003 is over", m)
m = mark()
ada:history()
eventually(function() return seen(ada, "Shown", from(m)) == 2 end, clause "APP-01 APP-08") -- one from before
