-- The workaround for ignored-session-refresh.lua: with a SIP Session Expires Timer of twice the longest
-- call, no call needs a refresh. Here, calls can last for 20 minutes.
local c = cluster([[ return {
	nodes = { "ccm1" },
	groups = { main = { "ccm1" } },
	pools = { office = "main" },
	phones = { { "SEP000000000001", dn = "1001" } },
	sip_trunks = { { "carrier", destinations = { "127.c.0.85" } } },
} ]], { virtual = true, parameters = { ["SIP Session Expires Timer"] = 2400 } })
local phone = c:phone "1001"
local carrier = c:outside("carrier", { ignore_refresh = true })
local ENDED = { state = "OnHook" }

carrier:call "1001"
expect(phone, "StationCallState", { state = "RingIn" })
phone:answer()
expect(phone, "StationCallState", { state = "Connected" })
never(phone, "StationCallState", ENDED, within "20m")
expect(phone, "StationCallState", ENDED, within "40s")
