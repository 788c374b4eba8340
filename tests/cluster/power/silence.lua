local c = cluster("three-nodes", { auto_restart = true })
local app, phone = connect(c, "app"), c:phone "1001"
local m = mark()
c:power_off "ccm1"
c:heal("ccm1", "app:app")
advance "1ms"
c:drop_link("ccm2:ctimanager", "ccm1:callmanager") -- a close that the invariants must allow
between(c, "SDLLinkOOS", CALLMANAGER, m, 1.9, 10.1)
between(phone, "StationRegisterAck", { node = "ccm2" }, m, 22, 53)
between(app, "ProviderInService", { node = "ccm2" }, m, 50, 90)

local later = mark()
between(connect(c, "late", { wait = false }), "ProviderInService", { node = "ccm2" }, later, 10, 20)
assert(seen(c, "SDLLinkISV", { RemoteNodeID = "ccm1" }, from(m)) == 0)
c:rest { prove = true }
