-- A trunk takes its MTP when the call is set up, and offers the MTP's address in its INVITE.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { phones = { "ccm1" }, trunks = { "ccm2" }, media = { "ccm3" } },
	pools = { phones = "phones", trunks = "trunks", media = "media" },
	phones = { { "SEP000000001001", count = 2, dn = "1001", pool = "phones" } },
	media_resources = { { "MTP", type = "mtp", pool = "media", capacity = 2 } },
	sip_trunks = {
		{ "carrier", destinations = { "127.c.0.90:5060" }, transport = "udp", pool = "trunks", mtp_required = true },
		{ "backup", destinations = { "127.c.0.91:5060" }, transport = "udp", pool = "trunks" },
	},
	route_groups = { { "out", trunks = { "carrier", "backup" }, algorithm = "top_down" } },
	route_lists = { { "all", route_groups = { "out" }, group = "trunks" } },
	route_patterns = { { "9XXX", route_list = "all" }, { "8XXX", trunk = "carrier" } },
}
]], { virtual = true })
local a, b = c:phone "1001", c:phone "1002"
local far, backup = c:outside("carrier", { tone = 900 }), c:outside "backup"
local function tells(name, words) return c:why(name):gsub("%s+", " "):find(words, 1, true) end
local function ring(phone, number, peer)
	local m = mark()
	phone:call(number)
	expect(peer, "OutsideCall", { state = "RingIn" }, within "2s", from(m))
	return m
end
local function hang_up(phone)
	phone:hangup()
	advance "2s"
end
local function has_audio(phone)
	expect_audio(far, { tone = 440 }, within "2s", clause "MRS-06")
	expect_audio(phone, { tone = 900 }, within "2s", clause "MRS-06")
end

-- One INVITE is enough, and the call keeps its MTP while it rings and while it is held.
local m = ring(a, "9000", far)
assert(seen(far, "SipInvite", { ["sdp.port"] = "" }, from(m)) == 0 and tells("MTP", " 2 of its"))
far:answer()
has_audio(a)
assert(seen(far, "SipInvite", from(m)) == 1)
a:hold()
advance "1s"
assert(tells("MTP", " 2 of its"))

-- Meanwhile, another call gets none, and its INVITE has no offer.
m = ring(b, "9001", far)
assert(seen(far, "SipInvite", { ["sdp.port"] = "" }, from(m)) == 1)
hang_up(b)
assert(seen(c, "MediaResourceListExhausted", from(m)) == 1)
a:resume()
has_audio(a)
hang_up(a)
assert(tells("MTP", " 0 of its"))

-- A call that loses its MTP before the answer takes it again.
ring(a, "9003", far)
c:unplug "MTP"
advance "1s"
c:plug "MTP"
advance "1s"
far:answer()
has_audio(a)
hang_up(a)

-- The audio outlasts the trunk's CallManager, and the phone notices when the far end has gone.
far:call "1001"
a:wait_for_state("RINGING", within "2s")
a:answer()
has_audio(a)
m = mark()
c:kill "ccm2:callmanager"
never(a, "MediaStreamStopped", within "10s", from(m), clause "MRS-04")
has_audio(a)
far:hangup()
a:wait_for_state("IDLE", within "6s", clause "MRS-04")
eventually(function() return tells("MTP", " 0 of its") end, within "3s")

-- If a trunk must have an MTP and gets none, the call takes the next trunk, or fails before it rings.
c:administer "change parameter callmanager 'Fail Call If MTP Allocation Fails' --value True"
c:start "ccm2:callmanager"
advance "15s"
ring(a, "9004", far)
m = ring(b, "9005", backup)
hang_up(b)
assert(c:why("8006", { from = b }):find("no registered MTP"))
b:call "8006"
advance "1s"
assert(tells(b, "MTP was full") and tells(b, "47"))
assert(seen(far, "SipInvite", from(m)) == 0)
hang_up(b)
hang_up(a)
m = mark()
c:unplug "MTP"
expect(c, "DeviceUnregistered", { DeviceName = "MTP" }, from(m))
advance "1s"
far:call "1002"
advance "1s"
assert(tells("carrier", "no registered MTP") and tells("carrier", "47"))
