local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	route_points = { { "CTIRP_5100", dn = "5100" } },
	ports = { { "CTIP_6101", dn = "6101" } },
	users = { hotline = { application = true, password = "hotline", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5100", "CTIP_6101", "SEP000000000002" } } },
	apps = { hotline = { kind = "ivr", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5100", ports = { "CTIP_6101" }, agents = { all = { "SEP000000000002" } },
		customers = "tests/e2e/ivr/customers.sql",
		menus = { welcome = {
			say = "Hello, {what_the_customer_is_told_before_anything_else}. Press 1.",
			keys = { ["1"] = "all" },
		} },
	} } },
}
]])
local caller = c:phone "1001"

expect(c:app "hotline", "Shown", { text = "1 of 1 ports are in service" }, within "5s")
caller:call "5100"
expect(caller, "MediaHeard", { said = "Hello, " .. ("a"):rep(3000) .. ". Press 1." }, within "5s")
