-- A phone goes off hook just before it learns of an incoming call, and so answers it. Its next call
-- must be dialed, whichever side hangs up.
strict(false) -- an action that loses the race is refused
local c = cluster [[ return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = {
		{ "SEP000000000001", pool = "p", dn = "1001", enbloc = true },
		{ "SEP000000000002", pool = "p", dn = "1002" },
	},
} ]]
local a, b = c:phone "SEP000000000001", c:phone "SEP000000000002"

for _, first in ipairs { a, b } do
	c:freeze "ccm1:callmanager"
	a:call "1002"
	advance "10ms"
	b:call "1001"
	advance "10ms"
	first:hangup()
	advance "10ms"
	c:thaw "ccm1:callmanager"
	advance "500ms"
	-- In real time the two calls may cross differently, and then one is still active.
	a:hangup()
	b:hangup()
	advance "500ms"

	local m = mark()
	b:call "1001"
	expect(a, "StationSetRinger", { on = true }, within "1s", from(m))
	b:hangup()
	advance "1s"
end
