-- A CTIManager that has just started meets the best CallManager of a group last. Ports are opened at the next one meanwhile, and move once
-- it is met: an idle one at once, one with a call when that has ended. Calls from before go on, and are found again.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { ports = { "ccm1", "ccm2" }, callers = { "ccm3" } },
	pools = { ports = "ports", callers = "callers" },
	phones = { { "SEP000000000001", count = 2, dn = "1001", pool = "callers" } },
	ports = { { "CTIP_6001", count = 3, dn = "6001", pool = "ports" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001", "CTIP_6002", "CTIP_6003" } } },
}
]])
local ivr    = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3", "ccm2" } })
local before = c:phone "SEP000000000001"
local during = c:phone "SEP000000000002"
local ports  = { "CTIP_6001", "CTIP_6002", "CTIP_6003" }

local function talks(phone, number, port)
	local m = mark()
	phone:call(number)
	expect(ivr, "NewCall", { device = port }, from(m))
	ivr:answer(port)
	expect(phone, "MediaStreamStarted", from(m))
end

local m = mark()
for _, port in ipairs(ports) do
	ivr:open(port)
	expect(ivr, "LineInService", { device = port, node = "ccm1" }, from(m))
end
talks(before, "6001", "CTIP_6001")

c:kill "ccm2:ctimanager"
c:cut("ccm2:ctimanager", "ccm1:callmanager")
c:start "ccm2:ctimanager"
m = mark()
c:kill "ccm3:ctimanager"
for _, port in ipairs(ports) do
	expect(ivr, "LineInService", { device = port, node = "ccm2" }, from(m), clause "CTF-03")
end
settle "3s" -- until all CallManagers know where the ports are
talks(during, "6002", "CTIP_6002")

local met = mark()
c:heal("ccm2:ctimanager", "ccm1:callmanager")
expect(ivr, sequence {
	{ "DeviceInService", device = "CTIP_6001", node = "ccm1" },
	{ "ExistingCall",    device = "CTIP_6001", state = "CONNECTED" },
}, from(met), clause "CMF-07 CTF-07")
expect(ivr, "DeviceInService", { device = "CTIP_6003", node = "ccm1" }, from(met), clause "CMF-07")
never(ivr, "DeviceOutOfService", { device = "CTIP_6002" }, within "300ms", from(met), clause "CMF-08")
for _, phone in ipairs { before, during } do
	never(phone, "MediaStreamStopped", within "1ms", from(m), clause "CMF-08 CTF-07")
end
m = mark()
ivr:drop "CTIP_6002"
expect(ivr, "DeviceInService", { device = "CTIP_6002", node = "ccm1" }, from(m), clause "CMF-08")
