-- Ada calls Bob by WebDialer N times: from her click to the first ring at his phone, each time.
local c = cluster [[
return {
	nodes = { { "ccm1", webdialer = true }, "ccm2" },
	groups = { one = { "ccm1" }, two = { "ccm2" } },
	pools = { one = "one", two = "two" },
	phones = { { "SEP000000000001", dn = "1001", pool = "one" }, { "SEP000000000002", dn = "1002", pool = "two" } },
	users = { ada = { password = "lovelace", devices = { "SEP000000000001" } } },
}
]]
local web, bob = c:app "ccm1:webdialer", c:phone "SEP000000000002"

expect(web, "ProviderInService", within "10s")
for _ = 1, N do
	local m = mark()
	web:make_call("ada", "lovelace", "1002")
	took("click to ring", m, expect(bob, "StationCallState", { state = "RingIn" }, within "10s", from(m)))
	expect(web, "WebdialerAnswer", { code = 0 }, within "10s", from(m))
	m = mark()
	web:end_call("ada", "lovelace")
	expect(web, "WebdialerAnswer", { code = 0 }, within "10s", from(m))
	expect(bob, "StationCallState", { state = "OnHook" }, within "10s", from(m))
end
