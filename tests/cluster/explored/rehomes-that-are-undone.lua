-- Nodes that undo each other's moves of a device must pause between them, and settle after the repair.
local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	phones = {
		{ "SEP000000000001", pool = "p", dn = "1001" },
		{ "SEP000000000002", pool = "p", dn = "1002", model = 8841 },
	},
	route_points = { { "CTIRP_5000", pool = "p", dn = "5000" } },
	users = {
		user = { password = "secret", groups = { "Standard CTI Enabled",
			"Standard CTI Allow Control of Phones supporting Connected Xfer and conf" },
			devices = { "CTIRP_5000", "SEP000000000001", "SEP000000000002" } },
	},
	parameters = {
		["Station Standby KeepAlive Interval"] = 5, ["SIP Station KeepAlive Interval"] = 5,
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["CallManager Start Time"] = 0, ["CTIManager Start Time"] = 0,
		["Station Registration Rate"] = 0,
		["Station Failed Node Avoid Time"] = 0,
		["Replication Catch-Up Time"] = 0,
	},
} ]]
local a = c:app("a", { user = "user", ctimanagers = { "ccm2" } })
local b = c:app("b", { user = "user", ctimanagers = { "ccm3" } })
local ALL = { "CTIRP_5000", "SEP000000000001", "SEP000000000002" }

-- Each device moves once in 5 s, until the repair leaves it on that node.
local function paced(devices, repair, node)
	advance "7s"
	local m = mark()
	advance "20s"
	for _, device in ipairs(devices) do
		local moves = seen(b, "DeviceOutOfService", { device = device }, from(m))
		assert(moves >= 3 and moves <= 4, ("%s moved %d times"):format(device, moves))
	end
	repair()
	advance "60s"
	never(b, "DeviceOutOfService", within "20s", from(mark())) -- nowarn
	for _, device in ipairs(devices) do assert(c:node(device) == node) end
end

-- One CTIManager cannot reach the primary, and always reopens the device before the other.
c:cut("ccm2:ctimanager", "ccm1:callmanager")
c:slow("ccm3:ctimanager", "ccm1:callmanager", "20ms")
advance "5s"
a:open "CTIRP_5000"
advance "1s"
for _, device in ipairs(ALL) do b:open(device) end
paced({ "CTIRP_5000" }, function()
	assert(c:why("CTIRP_5000"):find "undone", c:why "CTIRP_5000")
	c:clear_faults()
end, "ccm1")

-- ccm2 misses a change to the order of the group.
c:break_replication "ccm2"
c:set_group("g", "ccm2,ccm1")
advance "3s"
c:restart("ccm1:callmanager", { no_wait = true })
advance "2ms"
paced(ALL, function() c:repair_replication "ccm2" end, "ccm2")

-- Each node rejects the phones, and names the other as the only member.
c:set_group("g", "ccm1")
advance "3s"
c:break_replication "ccm2"
c:set_group("g", "ccm2")
c:restart("ccm2:callmanager", { no_wait = true })
advance "2ms"
advance "10s"
local m = mark()
advance "20s"
local rejections = seen(c:phone "1001", "StationRegisterReject", from(m))
assert(rejections >= 4 and rejections <= 12, rejections .. " rejections")
c:repair_replication "ccm2"
c:phone("1001"):wait_for_node("ccm2", within "60s")
c:rest()
