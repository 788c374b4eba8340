local c = cluster("three-nodes", { parameters = SLOW })
local app = connect(c, "app", { heartbeat = "120s" })
c:power_off "ccm1"
local m = mark()
c:start("ccm1", { no_wait = true })
local late = connect(c, "late", { wait = false })
between(late, "ProviderInService", { node = "ccm2" }, m, 10, 20)
-- The old connection is reset long before its heartbeats would time out.
between(app, "ProviderInService", { node = "ccm2" }, m, 100, 101)
between(c, "SDLLinkISV", { NodeID = "ccm1", LocalApplicationId = 200 }, m, 120, 122)
between(c, "SDLLinkISV", CALLMANAGER, m, 140, 142)

-- A second power loss restarts the boot.
c:power_off "ccm1"
advance "5s"
c:start("ccm1", { no_wait = true })
advance "90s"
c:power_off "ccm1"
m = mark()
c:start "ccm1"
between(c, "SDLLinkISV", CALLMANAGER, m, 140, 142)
c:rest { prove = true }
