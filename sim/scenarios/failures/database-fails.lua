-- The database is full, then locked, while a call is up: nothing on the way of a call needs it. Who wants to change
-- something is told that it cannot be stored, and it is not there afterwards; once there is room it works again.
local c = cluster "two-groups"
local anna = c:phone "SEP000000000011"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })
ivr:open "CTIP_6001"
ivr:open "CTIP_6002"
expect(ivr, "LineInService", { device = "CTIP_6001" })
expect(ivr, "LineInService", { device = "CTIP_6002" })
local m = mark()
anna:call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, from(m))
ivr:answer "CTIP_6001"
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")

local function calls_go_on(why)
	local at = mark()
	ivr:hold "CTIP_6001"
	expect(ivr, "CallStateChanged", { device = "CTIP_6001", state = "ONHOLD" }, from(at), clause(why))
	ivr:retrieve "CTIP_6001"
	expect(ivr, sequence { { "CallStateChanged", device = "CTIP_6001", state = "ONHOLD" },
	                       { "CallStateChanged", device = "CTIP_6001", state = "CONNECTED" } },
	       from(at), clause(why))
	ivr:call("CTIP_6002", "2001")
	expect(ivr, "CallStateChanged", { device = "CTIP_6002", state = "RINGBACK" }, from(at), clause(why))
	ivr:drop "CTIP_6002"
	expect(ivr, "CallClosed", { device = "CTIP_6002" }, from(at), clause(why))
	expect(anna, "StationCallState", { state = "OnHook" }, from(at), clause(why)) -- it rang beside her call
end

-- Refused, told, and not there: the line is forwarded nowhere.
local function nothing_is_stored(alarm)
	local at = mark()
	ivr:forward("CTIP_6002", "2002")
	expect(c, alarm, {}, from(at))
	expect(ivr, "Response", { result = "DB_ERROR" }, from(at), clause "USR-02")
	at = mark()
	ivr:forwarded "CTIP_6002"
	expect(ivr, "Response", { result = "SUCCESS", number = "" }, from(at), clause "USR-02")
end

c:fill_disk()
calls_go_on "CAL-01"
nothing_is_stored "DBLException"
c:free_disk()
c:lock_database()
calls_go_on "CAL-01"
nothing_is_stored "DbInfoTimeout"
c:unlock_database()

m = mark()
ivr:forward("CTIP_6002", "2002")
expect(ivr, "Response", { result = "SUCCESS" }, from(m), clause "USR-02")
ivr:drop "CTIP_6001"
expect(anna, "StationCallState", { state = "OnHook" }, from(m))
local ben = c:phone "SEP000000000012"
m = mark()
anna:call "6002"
expect(ben, "StationCallState", { state = "RingIn" }, from(m), clause "USR-02")
anna:hangup()
