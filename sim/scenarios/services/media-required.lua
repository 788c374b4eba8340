-- Calls that cannot go on without a resource.
local c = cluster("media", { parameters = { ["Fail Call If MTP Allocation Fails"] = true } })
local a, b, required = c:phone "1001", c:phone "1002", c:phone "1003"
local function tells(phone, words) return c:why(phone):gsub("%s+", " "):find(words, 1, true) end
local function confer()
	c:talk(a, b)
	local m = mark()
	a:conference "95551234"
	expect(a, "MediaStreamStarted", within "3s", from(m))
	a:conference()
	settle "3s"
end

assert(c:why("95551234", { from = a }):find("Not checked: an MTP or transcoder"))

-- A phone speaks G.729 itself, but a software bridge does not.
confer()
assert(tells(a, "through the transcoder XCODE"))
c:gateway("gw"):hangup()
a:hangup()
b:wait_for_state("IDLE", within "3s")

-- A transcoder stands in for an MTP.
local m = mark()
c:unplug "MTP_pub"
c:unplug "MTP_sub"
expect(c, "DeviceUnregistered", { DeviceName = "MTP_pub" }, from(m))
expect(c, "DeviceUnregistered", { DeviceName = "MTP_sub" }, from(m))
settle "1s"
local call = c:talk(a, required, clause "MRS-06")
assert(tells(a, "through the transcoder XCODE"))
call:hangup()
settle "1s"

m = mark()
c:unplug "XCODE"
expect(c, "DeviceUnregistered", { DeviceName = "XCODE" }, from(m))
settle "1s"
confer()
expect(c, "MediaResourceListExhausted", { MediaResourceType = "transcoder" }, within "1s", from(m), clause "MRS-07")
expect(c:gateway "gw", "GatewayCall", { state = "Ended", cause = 47 }, within "1s", from(m), clause "MRS-07")
a:hangup()

m = mark()
a:call "1003"
required:wait_for_state("RINGING", within "3s")
required:answer()
required:wait_for_state("IDLE", within "3s", clause "MRS-06")
assert(tells(a, "could not do without one, and lost the call"))
