start()
local app = watch()
sccp[1]:call "2001"
expect(sip[1], "SipInvite", within "1s")
sip[1]:answer()
expect(sip[1], "MediaStreamStarted", within "1s")
local m = mark()
c:unplug "1001"
expect(sip[1], "MediaStreamStopped", { reason = "MEDIA_SILENCE" }, from(m), within "3s")
expect_refused(function() sccp[1]:call "3001" end, "unplugged")
local gone = expect(app, "DeviceOutOfService", { cause = "DEVICE_FAILURE" }, after(m), within "91s")
assert(gone.took >= 61000)
expect(sip[1], "SipBye", from(m), within "10s")
sccp[2]:call "1001"
expect(other, "StationCallState", { state = "RingIn" }, within "1s")
sccp[2]:hangup()

c:restart "phones"
never(sccp[1], "StationRegisterAck", from(m), within "70s")
m = mark()
sccp[1]:plug()
move({ sccp[1] }, "ccm1", m, 50, 51)
expect(app, "DeviceInService", from(m), within "1s")

-- It returns before its CallManager has missed it.
m = mark()
sip[1]:unplug()
c:plug "SEP000000000011"
move({ sip[1] }, "ccm1", m, 50, 51)
c:unplug "1003"
c:rest({ prove = true })

-- A SIP phone is given up 130 s after its last refresh.
m = mark()
c:reset "SEP000000000012"
expect(sip[2], "SipRegisterOk", { expires_s = 120 }, from(m), within "70s")
m = mark()
sip[2]:unplug()
gone = expect(c, "DeviceUnregistered", { DeviceName = "SEP000000000012" }, after(m), within "131s")
assert(gone.took >= 129000, gone.took)
