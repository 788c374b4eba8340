-- An application cannot open a third-party phone, but sees its call at the other party.
local c = cluster "sip-lab"
c:administer "add applicationuser desk --password desk"
c:administer "add membership desk 'Standard CTI Enabled'"
c:administer "add controlled desk SEP000000000001"
c:administer "add controlled desk SEP000000002001"
local app = c:app("desk", { user = "desk", password = "desk", ctimanagers = { "ccm1" } })
expect(app, "ProviderInService")
local phone, desk = c:outside "2001", c:phone "1001"

app:open "SEP000000002001"
expect(app, "Response", { result = "DEVICE_RESTRICTED" }, clause "DEV-02")

app:open "SEP000000000001"
expect(app, "LineInService", { dn = "1001" })
phone:call "1001"
expect(app, "NewCall", { calling = "2001", called = "1001" }, clause "CAL-01")
expect(desk, "StationCallState", { state = "RingIn" })
desk:answer()
expect(app, "StartTransmission", { rtp = true, event_payload = 101 })
expect(phone, "OutsideCall", { state = "Connected" })
phone:hangup()
expect(app, "CallClosed", clause "CAL-01")
