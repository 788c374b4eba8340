start()
local app = watch()
local m = mark()
c:cut("phones", "ccm1")
other:call "1002"
sccp[3]:call "2001"
advance "20s"
assert(seen(sccp[2], "StationCallState", from(m)) == 0)
c:heal("phones", "ccm1")
expect(sccp[2], "StationCallState", { state = "RingIn" }, from(m), within "1s")
expect(sip[1], "SipInvite", from(m), within "1s")
other:hangup()
sccp[3]:hangup()
never(app, "DeviceOutOfService", from(m), within "200s")
assert(seen(c, "DeviceUnregistered", from(m)) == 0)

-- ccm1 still has the phones when they register with ccm2.
m = mark()
c:cut("phones", "ccm1")
sccp[4]:call "3001"
move({ sccp[4] }, "ccm2", m, 22, 23)
move(sccp, "ccm2", m, 22, 53)
expect(app, "DeviceInService", { node = "ccm2" }, after(m), within "54s")
move(sip, "ccm2", m, 32, 148)
assert(seen(sccp[1], "StationRegisterAck", from(m)) == 1)
local healed = mark()
c:heal("phones", "ccm1")
move(sccp, "ccm1", healed, 0, 61)
assert(seen(other, "StationCallState", from(m)) == 0)
c:rest()
