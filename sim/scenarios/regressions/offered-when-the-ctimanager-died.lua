-- APP-08: the CTIManager of an attendant's console died as somebody came into her queue. He was found again there, offered still, but
-- nobody was told that he waits, and he was neither greeted nor kept there.
local c = cluster "reception"
local rita, caller = c:app "rita", c:phone "SEP000000000003"

expect(rita, "LineInService", { device = "CTIRP_5000" })
c:crash_at("ccm1:ctimanager", "CtiNewCallNotify")
local m = mark()
caller:call "5000"
expect(rita, "Shown", { text = "1003 is waiting" }, from(m), clause "APP-08")
expect(caller, "MediaHeard", { said = "Good day. Please hold the line, somebody will be with you in a moment." },
	from(m), clause "APP-08")
local lost = expect(rita, "ProviderOutOfService", from(m))
expect(rita, "LineInService", { device = "SEP000000000001" }, within "5s", after(lost))
rita:take()
expect(rita, "Shown", { text = "connected with 1003" }, from(m), clause "APP-08")
