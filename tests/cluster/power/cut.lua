local c = cluster "three-nodes"
local app = connect(c, "app")
c:cut("ccm1", "ccm3")
c:cut("ccm1", "app:app")
local m = mark()
c:kill "ccm1"
expect(c, "SDLLinkOOS", { NodeID = "ccm2" }, from(m), within "100ms")
between(c, "SDLLinkOOS", CALLMANAGER, m, 1.9, 10.1)
never(app, "ProviderOutOfService", from(m), within "20s")

-- The close was only held back.
m = mark()
c:heal("ccm1", "app:app")
expect(app, "ProviderInService", { node = "ccm2" }, from(m), within "2s")

-- A one-way cut towards the dead program does not affect its close.
c:cut("app:app", "ccm2", { one_way = true })
m = mark()
c:kill("ccm2", "ctimanager")
expect(app, "ProviderOutOfService", from(m), within "100ms")
c:rest()
