-- APF-05: a CTIManager that stood still for less than three heartbeat intervals took an application for dead that had sent its heartbeats
-- all the time: they were in its queue.
local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" }, heartbeat = "5s" })

ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" })
advance(scaled "3s")
local m = mark()
c:freeze "ccm3:ctimanager"
advance(scaled "8s")
c:thaw "ccm3:ctimanager"
never(c, "CtiProviderCloseHeartbeatTimeout", within(scaled "12s"), from(m), clause "APF-05 APF-06")
