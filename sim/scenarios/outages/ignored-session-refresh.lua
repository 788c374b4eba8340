-- Cisco defect CSCun31375. The far end of a trunk ignores a session refresh, so CallManager ends the call
-- after about 15 minutes. longer-session-timer.lua has the workaround.
local c = cluster([[ return {
	nodes = { "ccm1" },
	groups = { main = { "ccm1" } },
	pools = { office = "main" },
	phones = { { "SEP000000000001", dn = "1001" } },
	sip_trunks = { { "carrier", destinations = { "127.c.0.85" } } },
	route_patterns = { { "9XXXX", trunk = "carrier" } },
} ]], { virtual = true })
local phone = c:phone "1001"
local carrier = c:outside("carrier", { respond = "answer", ignore_refresh = true })
local ENDED = { state = "OnHook" }

phone:call "91111"
expect(phone, "StationCallState", { state = "Connected" })
local m = mark()
never(phone, "StationCallState", ENDED, within "15m")
expect(phone, "StationCallState", ENDED, within "40s")
expect(carrier, "SipBye", { cause = 102 }, from(m))
