-- Shared by the SRST scenarios.
local c = cluster "branch-office"
local operator, caller = c:phone "1001", c:phone "1002"
local a, b, sip_a, sip_b = c:phone "2001", c:phone "2002", c:phone "2003", c:phone "2004"
local ROUTER = { node = "branch:srst" }

local function registers(where, m, deadline, phones)
	local last = 0
	for _, phone in ipairs(phones or { a, b, sip_a, sip_b }) do
		local name = (phone == sip_a or phone == sip_b) and "SipRegisterOk" or "StationRegisterAck"
		last = math.max(last, expect(phone, name, where, after(m), within(deadline)).took)
	end
	return last
end

local function fall_back()
	local m = mark()
	c:fail_wan "branch"
	registers(ROUTER, m, "4m")
end

