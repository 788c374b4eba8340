-- CTF-07: a softphone that controls a phone lost the only CTIManager of its list. Its user was told that the call at his phone was over,
-- and that he had missed the one that still rang; both stood twice in the history later.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { all = { "ccm2" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 3, dn = "1001" } },
	users = { ben = { password = "ben", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
	apps = { ben = { kind = "softphone", ctimanagers = { "ccm1" }, config = { phone = "SEP000000000001" } } },
}
]])
local ben, cleo, dan = c:app "ben", c:phone "SEP000000000002", c:phone "SEP000000000003"

local function shows(text, m)
	expect(ben, "Shown", { text = text }, from(m), clause "CTF-07")
end

expect(ben, "LineInService", { device = "SEP000000000001" })
local m = mark()
cleo:call "1001"
shows("1002 calls 1001", m)
ben:answer()
shows("connected with 1002", m)
dan:call "1001"
shows("1003 calls 1001", m)

m = mark()
c:kill "ccm1:ctimanager"
shows("the CTIManager of node 1 is lost; there is no backup, trying it again", m)
c:start "ccm1:ctimanager"
shows("the call with 1002 is back", m)
shows("the call with 1003 is back", m)
assert(seen(ben, "Shown", { text = "the call with 1002 is over" }, from(m)) == 0)
assert(seen(ben, "Shown", { text = "missed a call from 1003" }, from(m)) == 0)
ben:hangup()
shows("the call with 1002 is over", m)
