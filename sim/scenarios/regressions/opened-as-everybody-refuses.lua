-- CMF-11: an application opened a port just when its last CallManager refused it to another one, and was never answered: the port was given
-- up while the database was still being asked whether the second one may have it.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { full = { "ccm1" }, phones = { "ccm2" } },
	pools = { full = "full", phones = "phones" },
	phones = { { "SEP000000000001", dn = "1001", pool = "phones" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001", pool = "full" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" }, devices = { "CTIP_6001", "CTIP_6002" } } },
	parameters = { ["Maximum Number of Registered Devices"] = 1 },
}
]])
local one = c:app("one", { user = "ivr", ctimanagers = { "ccm2" } })
local two = c:app("two", { user = "ivr", ctimanagers = { "ccm2" } })

c:slow("ccm1:callmanager", "ccm2:ctimanager", "5ms")
one:open "CTIP_6002"
expect(one, "LineInService", { device = "CTIP_6002" })
for us = 10200, 11000, 20 do
	local m = mark()
	one:open "CTIP_6001"
	advance(us .. "us")
	two:open "CTIP_6001"
	expect(one, "Response", { result = "RESOURCE_NOT_AVAILABLE" }, from(m), clause "CMF-11")
	expect(two, "Response", { result = "RESOURCE_NOT_AVAILABLE" }, from(m), clause "CMF-11")
end
