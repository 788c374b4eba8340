-- Things happen around the moment at which a member times out, while the link between the two
-- nodes with phones is slow. Whoever wins, the call is never lost and nothing is left over.
-- Not strict, because a key press that loses a race is refused.
strict(false) -- an action that loses the race is refused
admin "change linegroup first --members 1013,2000,1011 --rnareversiontimeout 1"
c:slow("ccm1", "ccm2", "20ms")
local a, b, member = c:phone "SEPA", c:phone "SEPB", c:phone "SEP3"

local function transfer_to_pilot()
	act(a, "call", "1002")
	act(b, "answer")
	b:transfer "7000"
end

-- `outcome` is what must ring afterward, unless the member got the call.
local function race(prepare, action, outcome)
	for offset = 900, 1100, 10 do
		prepare()
		local start = mark()
		advance(offset .. "ms")
		action()
		advance "500ms"
		local connected = seen(app, "CallStateChanged", { device = "SEP3", state = "CONNECTED" }, from(start))
		rings(connected > 0 and "" or outcome)
		for _, device in ipairs { "SEPA", "SEPB", "SEPB" } do hang_up(device) end
		rings ""
	end
end

local function call() a:call "7000" end
race(call, function() member:answer() end, "SEPX SEPY")
race(call, function() a:hangup() end, "")
race(transfer_to_pilot, function() b:transfer() end, "SEPX SEPY")
race(transfer_to_pilot, function()
	b:transfer()
	advance "30ms"
	member:answer()
end, "SEPX SEPY")
c:rest()
