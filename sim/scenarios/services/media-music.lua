-- The music source fails during a hold. The call is not affected, and later holds use another source or a tone.
local c = cluster("media", { virtual = true })
local a, b = c:phone "1001", c:phone "1002"
local function tells(words)
	eventually(function() return c:why(b):gsub("%s+", " "):find(words, 1, true) end, within "3s", clause "MRS-08")
end
local function resume()
	a:wait_for_state("ONHOLD", within "3s")
	local m = mark()
	a:resume()
	expect(b, "MediaStreamStarted", within "3s", from(m), clause "MRS-08")
	a:wait_for_state("CONNECTED", within "3s")
end

c:talk(a, b)
a:hold()
tells "1001 put the call on hold. 1002 heard the music source MOH_pub"
local m = mark()
c:power_off "ccm1"
tells "MOH_pub on ccm1 had no power, so the music stopped"
expect(c, "DeviceUnregistered", { DeviceName = "MOH_pub" }, from(m))
resume()

a:hold()
tells "1002 heard the music source MOH_sub"
resume()

m = mark()
c:unplug "MOH_sub"
expect(c, "DeviceUnregistered", { DeviceName = "MOH_sub" }, from(m))
settle "1s"
a:hold()
tells "1002 heard a tone"
resume()
