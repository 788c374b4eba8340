-- The resources lose their CallManager. A conference and a call through an MTP are preserved, although
-- the phones' own node is healthy. Each resource returns to its primary when it is idle.
local c = cluster "media"
local a, b, third = c:phone "1001", c:phone "1002", c:phone "2001"
local caller, callee = c:phone "1003", c:phone "1004"
local function registers(name, node, m)
	expect(c, "DeviceRegistered", { DeviceName = name, NodeID = node }, from(m), clause "MRS-01")
end

c:talk(a, b)
a:conference "2001"
third:wait_for_state "RINGING"
third:answer()
third:wait_for_state "CONNECTED"
a:conference()
local call = c:talk(caller, callee)
settle "3s"

local m = mark()
c:kill("ccm3", "callmanager")
registers("MTP_pub", "ccm2", m)
call:expect_preserved(within "3s", clause "MRS-05")
for _, phone in ipairs { a, b, third } do
	assert(seen(phone, "MediaStreamStopped", from(m)) == 0)
end
assert(c:why(b):gsub("%s+", " "):find("CFB_pub on ccm1 was no longer registered with ccm3", 1, true))

m = mark()
c:start("ccm3", "callmanager")
registers("MOH_pub", "ccm3", m)
never(c, "DeviceRegistered", { DeviceName = "MTP_pub" }, within "2s", from(m), clause "MRS-01")
call:hangup()
registers("MTP_pub", "ccm3", m)
