-- A CallManager handles each request twice, in CTIRegistrar and in CTIStationD, so its fifth is the third device's.
local cases = {
	{ second, "CtiDeviceOpenDeviceReq", "kill " .. second, { nth = 5 }, "ccm3" },
	{ second, "CtiDeviceOpenDeviceReq", "drop_link " .. cti .. " " .. second, { nth = 5, moment = "after_handled" }, "ccm2" },
	{ second, "CtiDeviceOpenDeviceRes", "kill " .. second, { nth = 3, moment = "after_sent" }, "ccm3" },
	{ cti, "CtiDeviceOpenDeviceRes", "cut " .. cti .. " " .. second, { nth = 2 }, "ccm3" },
	{ cti, "CtiDeviceOpenDeviceRes", "kill " .. cti, { nth = 3 }, "ccm2" },
}
for _, case in ipairs(cases) do
	local m = mark()
	c:at(case[1], case[2], case[3], case[4])
	c:kill(first)
	all_arrive(m, case[5])
	assert(seen(ivr, "DeviceClosed", from(m)) == 0)
	c:rest()
end
c:rest { prove = true }
