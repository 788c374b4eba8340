-- An application transfers and confers with the calls of a phone that it controls: blindly, after having asked, directly. It is
-- told by name what cannot be, and then nothing has changed. It controls the third party, too, and hears what becomes of it.
local c    = cluster "two-groups"
local anna = c:phone "SEP000000000001" -- 1001, at ccm1, controlled
local bert = c:phone "SEP000000000002" -- 1002, at ccm1
local cleo = c:phone "SEP000000000011" -- 2001, at ccm2
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })
local desk = "SEP000000000001"

local m = mark()
ivr:open(desk)
ivr:open "CTIP_7001"
expect(ivr, "LineInService", { device = desk }, from(m))
expect(ivr, "LineInService", { device = "CTIP_7001" }, from(m))

local function called()
	local t = mark()
	bert:call "1001"
	expect(ivr, "NewCall", { device = desk }, from(t))
	expect(anna, "StationCallState", { state = "RingIn" }, from(t))
	ivr:answer(desk)
	expect(anna, "MediaStreamStarted", from(t))
	expect(bert, "MediaStreamStarted", from(t))
	settle "3s"
end

local function hang_up(...)
	for _, phone in ipairs { ... } do
		local t = mark()
		phone:hangup()
		expect(phone, "StationCallState", { state = "OnHook" }, from(t))
	end
	settle "5s"
end

say "A blind transfer to an unassigned number is rejected; one to Cleo succeeds."
called()
m = mark()
ivr:transfer(desk, "999")
expect(ivr, "Response", { result = "TRANSFERFAILED_DESTINATION_UNALLOCATED" }, from(m), clause "CAL-01")
never(anna, "MediaStreamStopped", within "1s", from(m), clause "CAL-01")
m = mark()
ivr:transfer(desk, "2001")
expect(cleo, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
expect(ivr, "CallClosed", { device = desk }, from(m), clause "CAL-01")
cleo:answer()
expect(bert, "MediaStreamStarted", from(m), clause "CAL-01")
hang_up(bert)

say "A transfer after consulting the port: its call is merged into the other call."
called()
m = mark()
ivr:complete(desk)
expect(ivr, "Response", { result = "TRANSFER_INACTIVE" }, from(m), clause "CAL-01")
m = mark()
ivr:consult(desk, "7001")
expect(ivr, sequence { { "CallStateChanged", device = desk, state = "ONHOLD" },
                       { "NewCall", device = desk },
                       { "CallStateChanged", device = desk, state = "DIALING" } }, from(m), clause "CAL-01")
expect(ivr, "NewCall", { device = "CTIP_7001" }, from(m), clause "CAL-01")
ivr:answer "CTIP_7001"
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
settle "3s"
m = mark()
ivr:complete(desk)
expect(ivr, sequence { { "LineTransferStarted", device = desk },
                       { "CallClosed", device = desk },
                       { "CallClosed", device = desk },
                       { "LineTransferEnded", device = desk } }, from(m), clause "CAL-01")
expect(ivr, "GlobalCallHandleChanged", { device = "CTIP_7001" }, from(m), clause "CAL-01")
expect(ivr, "CallPartyInfoChanged", { device = "CTIP_7001", calling = "1002", reason = "TRANSFER" }, from(m), clause "CAL-01")
expect(bert, "MediaStreamStarted", from(m), clause "CAL-01")
m = mark()
hang_up(bert)
expect(ivr, "CallClosed", { device = "CTIP_7001" }, from(m), clause "CAL-01")

say "The application's party leaves a three-party conference."
called()
m = mark()
ivr:conference(desk, "2001")
expect(cleo, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
ivr:complete(desk)
expect(ivr, "Response", { result = "CONFERENCE_INVALID_PARTICIPANT" }, from(m), clause "CAL-01")
cleo:answer()
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
settle "3s"
m = mark()
ivr:complete(desk)
expect(ivr, sequence { { "LineConferenceStarted", device = desk },
                       { "LineConferenceEnded", device = desk } }, from(m), clause "CAL-01")
for _, phone in ipairs { anna, bert, cleo } do
	expect(phone, "MediaStreamStarted", from(m), clause "CAL-01")
end
settle "3s"
m = mark()
ivr:drop(desk)
expect(ivr, "CallClosed", { device = desk }, from(m), clause "CAL-01")
expect(bert, "StationCallInfo", { called_party = "2001" }, from(m), clause "CAL-01")
expect(cleo, "MediaStreamStarted", from(m), clause "CAL-01")
hang_up(cleo)
