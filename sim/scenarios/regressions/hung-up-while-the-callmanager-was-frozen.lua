-- CAL-04: the CallManager of ports was frozen, and somebody hung up meanwhile. When it woke the calls were connected there
-- until the application dropped them, and the lines busy: the streams had ended while the ports were elsewhere.
-- CMF-17: and when those calls ended the ports went to ccm2 once more, and came back at once.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { ports = { "ccm1", "ccm2" }, callers = { "ccm2" } },
	pools = { ports = "ports", callers = "callers" },
	phones = { { "SEP000000000001", count = 4, dn = "1001", pool = "callers" } },
	ports = { { "CTIP_6001", count = 4, dn = "6001", pool = "ports" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004" } } },
}
]])
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm2" } })
local function caller(i) return c:phone("SEP00000000000" .. i) end

local m = mark()
for i = 1, 4 do
	ivr:open("CTIP_600" .. i)
	expect(ivr, "LineInService", { device = "CTIP_600" .. i, node = "ccm1" }, from(m))
	caller(i):call("600" .. i)
	expect(ivr, "NewCall", { device = "CTIP_600" .. i }, from(m))
	ivr:answer("CTIP_600" .. i)
	expect(caller(i), "MediaStreamStarted", from(m))
end

m = mark()
c:freeze "ccm1:callmanager"
caller(1):hangup() -- before anybody has noticed
for i = 1, 4 do
	expect(ivr, "LineInService", { device = "CTIP_600" .. i, node = "ccm2" }, within "31s", from(m), clause "CMF-01")
end
caller(2):hangup()
ivr:drop "CTIP_6003"
for i = 1, 3 do
	expect(caller(i), "StationCallState", { state = "OnHook" }, from(m), clause "CAL-04")
end

m = mark()
c:thaw "ccm1:callmanager"
for i = 1, 3 do
	expect(ivr, sequence { { "DeviceInService", device = "CTIP_600" .. i, node = "ccm1" },
	                       { "CallClosed",      device = "CTIP_600" .. i } }, from(m), clause "CAL-04 CMF-07")
end
never(ivr, "CallClosed", { device = "CTIP_6004" }, within "200ms", from(m), clause "CMF-17")
never(ivr, "DeviceInService", { node = "ccm2" }, within "200ms", from(m), clause "CMF-07 CMF-17")
m = mark()
caller(1):call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, from(m), clause "CAL-04")
