-- An application leaves a silent CTIManager two heartbeat intervals after its last message, wherever in an
-- interval that message came.
local c = cluster("three-nodes", { virtual = true })
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1", "ccm2" }, extended = true })

advance "11s"
ivr:open "CTIP_6001"
expect(ivr, "LineInService", within "2s")
advance "100ms"
c:freeze "ccm1:ctimanager"
never(ivr, "ProviderOutOfService", within "59700ms", clause "MGR-13")
expect(ivr, "ProviderOutOfService", within "300ms", clause "MGR-13")
