-- CAL-01: the longest time on hold ended while somebody tried to send the call on to a number that there is not: from then on it was
-- held for ever.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" }, groups = { one = { "ccm1" }, two = { "ccm2" } }, pools = { one = "one", two = "two" },
	phones = { { "SEP000000000001", dn = "1001", pool = "one" }, { "SEP000000000002", dn = "1002", pool = "two" } },
	users = { boss = { application = true, password = "boss", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000002" } } },
	parameters = { ["Maximum Hold Duration Timer"] = 2 },
}
]]
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"
local app = c:app("app", { user = "boss", ctimanagers = { "ccm2" } })
app:open "SEP000000000002"
expect(app, "LineInService", within "5s")
local m = mark()
anna:call "1002"
expect(bert, "StationCallState", { state = "RingIn" }, within "3s", from(m))
bert:answer()
expect(anna, "MediaStreamStarted", within "3s", from(m))
m = mark()
bert:hold()
expect(bert, "StationCallState", { state = "Hold" }, within "3s", from(m))
c:slow("ccm1:callmanager", "ccm2:callmanager", "500ms")
advance "90s"
m = mark()
expect_refused(function() app:transfer("SEP000000000002", "777") end, "TRANSFERFAILED_DESTINATION_UNALLOCATED")
expect(bert, "StationCallState", { state = "OnHook" }, within "31s", from(m), clause "CAL-01")
