start { realistic = true }
unplug_and_plug(91, 60)

-- A SIP phone is given up 130 s after its last refresh.
local m = mark()
c:reset "SEP000000000012"
expect(sip[2], "SipRegisterOk", { expires_s = 120 }, from(m), within "70s")
m = mark()
sip[2]:unplug()
local gone = expect(c, "DeviceUnregistered", { DeviceName = "SEP000000000012" }, after(m), within "131s")
assert(gone.took >= 129000, gone.took)
