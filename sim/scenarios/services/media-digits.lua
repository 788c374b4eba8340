-- A CTI port takes digits only in signaling, so a caller that sends them in RTP needs an MTP.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" }, groups = { g = { "ccm1" }, media = { "ccm2" } }, pools = { p = "g", media = "media" },
	phones = { { "SEP000000001001", dn = "1001", pool = "p" } },
	ports = { { "PORT", dn = "6001", pool = "p" } }, route_points = { { "RP", dn = "5000", pool = "p" } },
	media_resources = { { "MTP", type = "mtp", pool = "media" } },
	sip_trunks = {
		{ "carrier", destinations = { "127.c.0.90:5060" }, transport = "udp", pool = "p" },
		{ "strict", destinations = { "127.c.0.91:5060" }, transport = "udp", pool = "p", mtp_required = true },
	},
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" }, devices = { "PORT", "RP" } } },
}
]]
c:app("ivr", { ctimanagers = { "ccm1" }, kind = "autoattendant", config = {
	route_point = "RP", ports = { "PORT" }, menus = { welcome = { say = "Hello.", seconds = 60, keys = { ["1"] = "1001" } } } } })
c:wait_for_apps()
local phone = c:phone "1001"
local function tells(name, words) return c:why(name):gsub("%s+", " "):find(words, 1, true) end
local function call(peer)
	peer:call "5000"
	advance "2s"
end
local function key_arrives(peer)
	local m = mark()
	peer:dial "1"
	advance "2s"
	local rings = seen(phone, "StationCallState", from(m)) > 0
	peer:hangup()
	advance "15s"
	return rings
end

-- The MTP that a trunk requires also serves for the digits.
for _, peer in ipairs { c:outside "strict", c:outside "carrier" } do
	call(peer)
	assert(tells("MTP", " 2 of its"))
	assert(key_arrives(peer) and tells("MTP", " 0 of its"))

	call(peer)
	c:unplug "MTP"
	assert(not key_arrives(peer))
	c:plug "MTP"
	advance "1s"
end

-- Without one, the call goes on, but the keys do nothing.
local peer, m = c:outside "carrier", mark()
c:unplug "MTP"
expect(c, "DeviceUnregistered", { DeviceName = "MTP" }, from(m))
call(peer)
expect(c, "MediaResourceListExhausted", within "1s", from(m), clause "MRS-09")
assert(tells("PORT", "got no digits") and not key_arrives(peer))
c:plug "MTP"
expect(c, "DeviceRegistered", { DeviceName = "MTP" }, from(m))
advance "1s"

-- A preserved call still depends on its MTP.
call(peer)
c:kill "ccm2:callmanager"
m = mark()
never(peer, "RtpPeerChanged", within "3s", from(m), clause "MRS-09")
c:unplug "MTP"
expect(peer, "RtpPeerChanged", { state = "RTP_SILENT" }, within "3s", from(m), clause "MRS-09")
