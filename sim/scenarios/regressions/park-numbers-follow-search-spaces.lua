-- CAL-01: a line parks at, and retrieves from, only the park numbers in its search space.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	partitions = { "east", "west" },
	search_spaces = { east = { "east" }, west = { "west" } },
	phones = {
		{ "SEP000000000001", dn = "1001" },
		{ "SEP000000000002", dn = "1002", css = "west" },
		{ "SEP000000000003", dn = "1003", css = "east" },
	},
	translations = { { "5", partition = "east", mask = "770", css = "west" } },
	park_numbers = { { "77X", node = "ccm1", partition = "east" }, { "77X", node = "ccm1", partition = "west" } },
}
]])
local lobby, west, east = c:phone "1001", c:phone "1002", c:phone "1003"

lobby:call "1002"
expect(west, "StationCallState", { state = "RingIn" })
west:answer()
expect(lobby, "MediaStreamStarted")
local m = mark()
lobby:park()
expect(lobby, "StationDisplayPromptStatus", { text = "No Park Number Available" }, from(m), clause "CAL-01")
west:park()
expect(west, "StationDisplayPromptStatus", { text = "Call Park At 770" }, from(m), clause "CAL-01")

m = mark()
east:call "770"
expect(east, "StationCallState", { state = "InvalidNumber" }, from(m), clause "CAL-01")
east:hangup()
m = mark()
east:call "5"
expect(east, "StationCallState", { state = "Connected" }, from(m), clause "CAL-01")
