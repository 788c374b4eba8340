local c = cluster "two-groups"
local LINK = { NodeID = "ccm1" }

-- Whether an outage of that length takes a link of ccm1 out of service.
local function drops(fault, length, traffic)
	local m = mark()
	fault()
	if traffic then c:phone("1001"):call "2001" end
	advance(length)
	c:clear_faults()
	advance "3s"
	local dropped = seen(c, "SDLLinkOOS", LINK, from(m)) > 0
	c:rest()
	return dropped
end

local function cut() c:cut("ccm1", "ccm2") end
assert(not drops(cut, "1900ms", true))
assert(drops(cut, "2100ms", true))
for phase = 1, 10 do
	advance(phase .. "s")
	assert(not drops(cut, "1900ms"))
	assert(drops(cut, "10100ms"))
end
assert(not drops(function() c:slow("ccm1", "ccm2", "1s") end, "20s", true))
assert(drops(function() c:slow("ccm1", "ccm2", "5s") end, "3s", true))
-- A program that gets no processor time is not a lost network.
assert(not drops(function() c:freeze "ccm2" end, "15s", true))
assert(drops(function() c:power_off "ccm2" end, "2100ms", true))
