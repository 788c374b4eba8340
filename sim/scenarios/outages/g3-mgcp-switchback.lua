-- Report G3 of docs/reference/gateways.md. By default, an MGCP gateway returns to its primary node when it has no
-- call. It can also return at once, after a delay, or at a time of day. A simulation starts at 10:00.
local c = cluster([[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { main = { "ccm1", "ccm2" }, backup = { "ccm2" } },
	pools = { gateways = "main", phones = "backup" },
	phones = { { "SEP000000001001", count = 2, dn = "1001", pool = "phones" } },
	gateways = {
		{ "graceful", protocol = "MGCP", pool = "gateways" },
		{ "immediate", protocol = "MGCP", pool = "gateways", switchback = "immediate" },
		{ "delayed", protocol = "MGCP", pool = "gateways", switchback = "delayed", switchback_delay = 5 },
		{ "scheduled", protocol = "MGCP", pool = "gateways", switchback = "scheduled",
			switchback_time = "10:20" },
	},
} ]], { virtual = true })
local graceful, immediate = c:gateway "graceful", c:gateway "immediate"
local delayed, scheduled = c:gateway "delayed", c:gateway "scheduled"
local home = { node = "ccm1" }

c:kill "ccm1"
c:talk(graceful, "1001")
c:talk(immediate, "1002")
local m = mark()
c:start "ccm1"
expect(immediate, "GatewayRegistered", home, from(m), clause "GWY-03")
expect(immediate, "GatewayCall", { state = "Preserved" }, from(m), within "1s", clause "GWY-03")

never(delayed, "GatewayRegistered", within "295s", clause "GWY-03")
expect(delayed, "GatewayRegistered", home, within "25s", clause "GWY-03")

local back = expect(scheduled, "GatewayRegistered", home, from(m), within "21m", clause "GWY-03")
assert(back.at >= 1200e9 and back.at <= 1216e9, "the scheduled switchback was not at 10:20")

graceful:wait_for_node("ccm2", within "1s", clause "GWY-03")
graceful:hangup()
graceful:wait_for_node("ccm1", within "1s", clause "GWY-03")
