-- A trunk requires an MTP. With CUCM's timing, a dead MTP stays registered for a while, and new calls
-- connect without audio.
local c = cluster "media"
local phone, far = c:phone "1001", c:outside "carrier"
local function call()
	local m = mark()
	phone:call "85551234"
	expect(far, "OutsideCall", { state = "RingIn" }, from(m))
	far:answer()
	phone:wait_for_state "CONNECTED"
	return m
end
local function hang_up()
	phone:hangup()
	advance "2s"
end

call()
expect_audio(far, { tone = 440 }, within "3s")
local lost = mark()
c:power_off "ccm1"
expect(far, "RtpPeerChanged", { state = "RTP_SILENT" }, from(lost), clause "MRS-04")
phone:audio { reset = true }
far:audio { reset = true }
advance "500ms"
assert(c:explain(phone).story.audio == "none")
hang_up()

local m = call()
never(phone, "MediaStreamStarted", within "3s", from(m), clause "MRS-04")
assert(c:why("MTP_pub"):find("has not noticed that yet", 1, true))
hang_up()

expect(c, "DeviceUnregistered", { DeviceName = "MTP_pub" }, within "120s", from(m), clause "MRS-01")
call()
expect_audio(far, { tone = 440 }, within "3s", clause "MRS-02")
