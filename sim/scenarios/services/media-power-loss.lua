-- Two phones on a healthy node talk through an MTP on the publisher. The call outlasts the publisher's
-- CallManager, and falls silent when the publisher loses power.
local c = cluster "media"
local a, b = c:phone "1001", c:phone "1003"
local function tells(words) return c:why(a):gsub("%s+", " "):find(words, 1, true) end

c:talk(a, b)
assert(tells "through the MTP MTP_pub on ccm1")

local m = mark()
c:kill("ccm1", "callmanager")
never(a, "MediaStreamStopped", within "3s", from(m), clause "MRS-04")

c:power_off "ccm1"
expect(a, "MediaStreamStopped", { reason = "MEDIA_SILENCE" }, within "4s", from(m), clause "MRS-04")
expect(b, "MediaStreamStopped", { reason = "MEDIA_SILENCE" }, within "4s", from(m), clause "MRS-04")
assert(tells "The MTP MTP_pub on ccm1 had no power, so the audio stopped")
assert(a:node() == "ccm2" and b:node() == "ccm2")

-- Once its CallManager misses the MTP, the call ends, and the next one takes the next group of the list.
expect(c, "DeviceUnregistered", { DeviceName = "MTP_pub" }, from(m))
b:wait_for_state "IDLE"
a:wait_for_state "IDLE"
c:talk(a, b, clause "MRS-02")
assert(tells "through the MTP MTP_sub on ccm3")
