-- A phone goes off hook and so answers a call on a shared line that it has not yet seen ring.
-- The caller hangs up before the call connects. The phone's next call must be dialed.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm2", "ccm3" },
		g2 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1001" },
		{ "SEP000000000003", pool = "p2", dn = "1002" },
	},
}
]], { seed = "13404507", speed = 10 })
local a, b = c:phone "SEP000000000001", c:phone "SEP000000000002"

for _, hang_up_at_once in ipairs { true, false } do
	c:freeze "ccm2:callmanager"
	b:call "1001"
	advance "10ms"
	b:hangup()
	a:call "1003"
	if hang_up_at_once then a:hangup() end
	advance "10ms"
	c:thaw "ccm2:callmanager"
	advance "500ms"
	if not hang_up_at_once then a:hangup() end
	advance "500ms"

	local m = mark()
	a:call "1002"
	expect(c:phone "SEP000000000003", "StationSetRinger", { on = true }, within "1s", from(m))
	a:hangup()
	advance "1s"
end
