-- RTP-09, APF-03: the forward of a port whose application did not accept, or died, took the call off the phone that shares the
-- line and was ringing.
local c    = cluster "dial-plan"
local free = c:phone "SEP000000000006"
local desk = c:phone "SEP000000000023" -- 3021, as CTIP_61
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
c:set_line("CTIP_61", { cfna = "3005", cfof = "3005", ring = 30 })
ivr:open "CTIP_61"
expect(ivr, "LineInService", { device = "CTIP_61" }, within "3s")

local m = mark()
free:call "3021"
expect(desk, "StationCallState", { state = "RingIn" }, within "2s", from(m))
never(desk, "StationCallState", { state = "OnHook" }, within(scaled "15s"), from(m), clause "RTP-09")
free:hangup()
expect(desk, "StationCallState", { state = "OnHook" }, within "2s", from(m))

m = mark()
free:call "3021"
expect(desk, "StationCallState", { state = "RingIn" }, within "2s", from(m))
expect(ivr, "NewCall", { device = "CTIP_61" }, within "2s", from(m))
ivr:accept "CTIP_61"
expect(ivr, "CallStateChanged", { state = "ACCEPTED" }, within "2s", from(m))
c:kill "app:ivr"
never(desk, "StationCallState", { state = "OnHook" }, within "3s", from(m), clause "APF-03")
desk:answer()
expect(free, "MediaStreamStarted", within "3s", from(m), clause "APF-03")
