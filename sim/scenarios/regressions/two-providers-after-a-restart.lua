-- MGR-04: one application asked by two providers for the media of a port whose only CallManager was down. When that was back both were
-- told that they have it.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g = { "ccm3" }, h = { "ccm1" } },
	pools = { p = "g", q = "h" },
	phones = { { "SEP000000000001", count = 2, dn = "1001", pool = "q" } },
	ports = { { "CTIP_6001", dn = "6001", pool = "p" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" }, devices = { "CTIP_6001" } } },
}
]], { races = true }) -- which provider gets the port
local one = c:app("one", { user = "ivr", instance = "same", ctimanagers = { "ccm1" } })
local two = c:app("two", { user = "ivr", instance = "same", ctimanagers = { "ccm2" } })
one:open("CTIP_6001", { media = "static" })
expect(one, "LineInService", { device = "CTIP_6001" })
local m = mark()
two:open("CTIP_6001", { media = "static" })
expect(two, "Response", { result = "MEDIA_ALREADY_TERMINATED_STATIC" }, from(m), clause "MGR-04")
m = mark()
c:kill "ccm3"
expect(one, "DeviceOutOfService", from(m))
advance "5s"
m = mark()
two:open("CTIP_6001", { media = "static" })
advance "2s"
m = mark()
c:start "ccm3"
advance "20s"
local n = seen(one, "DeviceInService", from(m)) + seen(two, "DeviceInService", from(m))
assert(n == 1, "MGR-04: exactly one provider must have the device, not " .. n)
