local a, start = c:phone "SEPA", mark()

local function connect()
	act(app, "call", "SEPA", "1002")
	act(app, "answer", "SEPB")
end

local function clear()
	for _, device in ipairs { "SEPA", "SEPB" } do
		local at = { device = device }
		if seen(app, "NewCall", at, from(start)) > seen(app, "CallClosed", at, from(start)) then hang_up(device) end
	end
	rings ""
end

-- A consultation transfer and a conference, each completed after a member has answered.
for _, command in ipairs { "consult", "conference" } do
	connect()
	act(app, command, "SEPB", "7000")
	advance "10s"
	act(app, "answer", "SEP2")
	act(app, "complete", "SEPB")
	expect(a, "MediaStreamStarted", within "1ms", from(step))
	assert(seen(app, "CallClosed", { device = "SEP2" }, from(step)) == 0)
	clear()
end

-- As for any unanswered call, a conference cannot be completed yet. Hunting continues.
connect()
act(app, "conference", "SEPB", "7000")
expect_refused(function() app:complete "SEPB" end, "CONFERENCE_INVALID_PARTICIPANT")
advance "10s"
rings "SEP2"
act(app, "answer", "SEP2")
act(app, "complete", "SEPB")
expect(a, "MediaStreamStarted", within "1ms", from(step))
clear()

-- The called party of a call is transferred or redirected to the pilot.
for _, command in ipairs { "transfer", "redirect" } do
	connect()
	act(app, command, "SEPA", "7000")
	advance "10s"
	got("NewCall", "SEP2", { calling = "1002" })
	act(app, "answer", "SEP2")
	got("CallStateChanged", "SEPB", { state = "CONNECTED" })
	clear()
end

-- A parked call reverts to the member that parked it, and is not hunted again.
act(app, "call", "SEPA", "7000")
act(app, "answer", "SEP1")
act(app, "park", "SEP1")
advance "90s"
same(table.concat(offered, " "), "SEP1")
clear()

-- A reverted call follows the line's forwarding to a pilot.
admin "change number 1002 --cfnadestination 7000 --cfnaduration 3"
connect()
act(app, "park", "SEPB")
advance "75s"
rings "SEP2"
act(app, "answer", "SEP2")
got("CallStateChanged", "SEPA", { state = "CONNECTED" })
clear()

-- Picking up a ringing member's call ends the hunt.
act(app, "call", "SEPA", "7000")
act(app, "pickup", "SEP3")
advance "40s"
rings "SEP3"
act(app, "answer", "SEP3")
got("CallStateChanged", "SEPA", { state = "CONNECTED", called = "1013" })
clear()

-- A hotline, from an SCCP and a SIP phone.
admin "add partition Lobby"
admin "add searchspace lobby --members Lobby"
admin "add translation /Lobby --calledpartytransformationmask 7000 --patternurgency t"
for _, device in ipairs { "SEPB", "SEPC" } do
	admin("change phone " .. device .. " --callingsearchspace lobby")
	c:reset(device)
	advance "61s"
	act(c:phone(device), "offhook")
	advance "10s"
	same(table.concat(offered, " "), "SEP1 SEP2")
	hang_up(device)
end
c:rest()
