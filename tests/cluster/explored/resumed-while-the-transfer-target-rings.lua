-- An outside phone holds a call, is transferred to a ringing line, and resumes before that answers.
-- The parties must then hear each other, also if the line is shared or on another node.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1" }, g2 = { "ccm2" } },
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
		{ "SEP000000000003", pool = "p2", dn = "1003" },
		{ "SEP000000000004", pool = "p1", dn = "1004" },
		{ "SEP000000000005", pool = "p2", dn = "1004" },
		{ "SEP000000002001", pool = "p1", dn = "2001", digest_user = "2001", digest_password = "secret" },
	},
}
]])
local outside, agent = c:phone "SEP000000002001", c:phone "SEP000000000001"

c:start_outside("SEP000000002001", { nodes = "ccm1" })
advance "1s"
for _, case in ipairs { { "1002", "SEP000000000002" }, { "1003", "SEP000000000003" }, { "1004", "SEP000000000005" } } do
	local target = c:phone(case[2])

	outside:call "1001"
	advance "1s"
	agent:answer()
	advance "1s"
	outside:hold()
	advance "1s"
	agent:transfer(case[1])
	advance "1s"
	agent:transfer()
	advance "1s"
	outside:resume()
	advance "1s"
	local m = mark()
	target:answer()
	expect(target, "MediaStreamStarted", within "3s", from(m), clause "CAL-01")
	c:rest()
end
