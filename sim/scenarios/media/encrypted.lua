-- Keys of encrypted streams: who listens makes them, who sends gets them; anew for each stream, and none when one of the
-- two devices is not encrypted.
local c    = cluster "devices"
local a    = c:phone "SEP000000000021"
local b    = c:phone "SEP000000000022"
local open = c:phone "SEP000000000001"
local ivr  = c:app("ivr", { ctimanagers = { "ccm1" } })

local function stream(m)
	local heard = expect(b, "StationOpenReceiveChannel", from(m))
	expect(a, "StationStartMediaTransmission", { key = heard.key, salt = heard.salt }, from(m))
	never(a, "StationStartMediaTransmission", { key = "" }, within "100ms", from(m))
	never(b, "StationStartMediaTransmission", { key = "" }, within "100ms", from(m))
	return heard
end

local m = mark()
a:call "3002"
expect(b, "StationCallState", { state = "RingIn" }, from(m))
b:answer()
local first = stream(m)
b:hold()
expect(b, "StationCallState", { state = "Hold" }, from(m))
m = mark()
b:resume()
local again = stream(m)
assert(first.key ~= again.key or first.key == "", "the resumed stream has the same key")
m = mark()
a:hangup()
expect(b, "StationCallState", { state = "OnHook" }, from(m))

say "Calls go to an unencrypted device and to an application's encrypted device."
m = mark()
b:call "1001"
expect(open, "StationCallState", { state = "RingIn" }, from(m))
open:answer()
expect(b, "StationStartMediaTransmission", { key = "" }, from(m))
expect(open, "StationStartMediaTransmission", { key = "" }, from(m))
b:hangup()
expect(open, "StationCallState", { state = "OnHook" }, from(m))
ivr:open "CTIP_6300"
expect(ivr, "LineInService", { device = "CTIP_6300" })
m = mark()
a:call "6300"
expect(ivr, "NewCall", { device = "CTIP_6300" }, from(m))
ivr:answer "CTIP_6300"
expect(a, "StationStartMediaTransmission", from(m))
never(a, "StationStartMediaTransmission", { key = "" }, within "100ms", from(m))
