-- The caller hangs up, holds or loses its node at each stage of a hunt. The delays are for the
-- request to the hunt list, the offer to a member, ringing, the next request and the pilot's forward.
-- Not strict, because a call that has not been answered cannot be held.
strict(false) -- an action that loses the race is refused
admin "change linegroup first --members 1012,1013 --rnareversiontimeout 1"
admin "change huntlist list --members first"
admin "change huntpilot 7000 --cfnadestination 1002"
local a = c:phone "SEPA"
local DELAYS = { "10ms", "50ms", "70ms", "500ms", "1060ms", "2100ms", "2500ms" }

local function call(delay)
	c:slow("ccm1", "ccm2", "20ms")
	c:slow("ccm1", "ccm3", "20ms")
	a:call "7000"
	advance(delay)
end

for _, delay in ipairs(DELAYS) do
	call(delay)
	a:hangup()
	advance "3s"
	rings ""

	call(delay)
	a:hold()
	advance "3s"
	rings "SEPB"
	hang_up "SEPA"
	rings ""
end

-- This application does not depend on the caller's node.
local other = c:app("other", { user = "ivr", ctimanagers = { "ccm2" } })
for _, device in ipairs { "SEP2", "SEP3", "SEPB" } do other:open(device) end
settle "5s"
local start = mark()
for _, delay in ipairs(DELAYS) do
	call(delay)
	with_down("ccm1:callmanager", function()
		advance "3s"
		same(seen(other, "CallClosed", from(start)), seen(other, "NewCall", from(start)))
	end)
	expect(a, "StationRegisterAck", within "2m")
	advance "5s"
	hang_up "SEPA"
end
assert(seen(other, "NewCall", from(start)) > 0)
c:rest()
