-- Report R1 of docs/internals/sources.md. How long an SCCP phone takes to fail over depends on the failure.
-- It moves at once when the service is stopped, after up to 90 s when the process hangs, and after
-- its next keepalive and the TCP retries when the network fails.
local c = cluster [[ return {
	nodes = { "stopped", "hung", "unreachable", "backup" },
	groups = { a = { "stopped", "backup" }, b = { "hung", "backup" }, c = { "unreachable", "backup" } },
	pools = { a = "a", b = "b", c = "c" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "a" },
		{ "SEP000000000002", dn = "1002", pool = "b" },
		{ "SEP000000000003", dn = "1003", pool = "c" },
	},
} ]]
local first, second, third = c:phone "1001", c:phone "1002", c:phone "1003"
local moved = { node = "backup" }

local m = mark()
c:term("stopped", "callmanager")
expect(first, "StationRegisterAck", moved, from(m), within "1s", clause "PHN-02")

m = mark()
c:freeze("hung", "callmanager")
c:cut("phones", "unreachable")
parallel { function()
	never(second, "StationRegisterAck", after(m), within(scaled "50s"), clause "PHN-03")
	expect(second, "StationRegisterAck", moved, after(m), within(scaled "120s"), clause "PHN-03")
end, function()
	never(third, "StationRegisterAck", after(m), within(scaled "15s"), clause "PHN-04")
	expect(third, "StationRegisterAck", moved, after(m), within(scaled "80s"), clause "PHN-04")
end }
