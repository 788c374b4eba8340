-- The database is locked just when a CallManager reads a change. It must read the change again.
local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1" }, g2 = { "ccm2" } },
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002" },
		{ "SEP000000000003", pool = "p2", dn = "1003" },
	},
} ]]
local one, two, three = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"

local function locked_at(signal, change)
	c:at("ccm2:callmanager", signal, "lock_database")
	change()
	advance "500ms"
	c:unlock_database()
	advance "3s"
	return mark()
end

local m = locked_at("DbChangeNotify", function() c:administer "add line SEP000000000003 2 1013" end)
one:call "1013"
expect(three, "StationSetRinger", { on = true }, within "1s", from(m))
one:hangup()

locked_at("CcParkLoadReq", function() c:administer "add parknumber 7700 ccm2" end)
one:call "1002"
advance "100ms"
two:answer()
advance "100ms"
m = mark()
two:park()
expect(two, "StationDisplayPromptStatus", { text = "Call Park At 7700" }, within "1s", from(m))
one:hangup()

locked_at("DaForwardInd", function() one:forward "1003" end)
c:kill "ccm1:callmanager"
advance "1s"
m = mark()
two:call "1001"
expect(three, "StationSetRinger", { on = true }, within "1s", from(m))
