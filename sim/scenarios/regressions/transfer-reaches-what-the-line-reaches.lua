-- CAL-01: a blind transfer looked for the number where the party that was sent there may call, and not where the line may that
-- sent it: a guest who was to reach 2001 of the staff got that of the guests.
local c     = cluster "dial-plan"
local staff = c:phone "SEP000000000001" -- 1001; 311 for guests
local ours  = c:phone "SEP000000000002" -- 2001 of the staff
local guest = c:phone "SEP000000000004"
local ivr   = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "SEP000000000001"
expect(ivr, "LineInService", { device = "SEP000000000001" })

local m = mark()
guest:call "311"
expect(staff, "StationCallState", { state = "RingIn" }, from(m))
staff:answer()
expect(guest, "MediaStreamStarted", from(m))
expect(ivr, "CallStateChanged", { device = "SEP000000000001", state = "CONNECTED" }, from(m))
m = mark()
ivr:transfer("SEP000000000001", "2001")
expect(ours, "StationCallState", { state = "RingIn" }, from(m), clause "CAL-01")
