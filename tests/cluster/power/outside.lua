local c = cluster "sip-lab"
local phone = c:outside("2001", { transport = "tcp", nodes = "ccm1" })
local function closes_only_after(fault, recovery, afterward)
	local m = mark()
	fault()
	never(phone, "OutsideUnregistered", from(m), within "1s")
	recovery()
	expect(phone, "OutsideUnregistered", from(m), within "100ms")
	if afterward then afterward() end
	expect(phone, "OutsideRegistered", from(m))
end
local function cut_and_kill()
	c:cut("ccm1", "outside")
	c:kill("ccm1", "callmanager")
end

local function start() c:start "ccm1" end
closes_only_after(cut_and_kill, function() c:heal("ccm1", "outside") end, start)
closes_only_after(cut_and_kill, start)
closes_only_after(function() c:power_off "ccm1" end, start)
c:rest()
