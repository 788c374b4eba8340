local c = cluster("three-nodes", { parameters = SLOW, auto_restart = true })
local function returns_after(m, seconds) between(c, "SDLLinkISV", CALLMANAGER, m, seconds, seconds + 2) end

local m = mark()
c:restart("ccm1", { no_wait = true })
expect(connect(c, "app", { wait = false }), "ProviderInService", { node = "ccm2" }, from(m), within "2s")
returns_after(m, 40)

m = mark()
c:kill("ccm1", "callmanager") -- the service manager starts it
advance "30s"
c:kill("ccm1", "callmanager")
returns_after(m, 70)

m = mark()
c:restart("ccm1", "callmanager", { no_wait = true })
advance "10s"
with_down("ccm1:callmanager", { by = "freeze" }, function() advance "100s" end)
returns_after(m, 140)

m = mark()
c:restart("ccm1", "callmanager", { no_wait = true })
advance "10s"
c:term("ccm1", "callmanager")
never(c, "SDLLinkISV", CALLMANAGER, from(m), within "100s")

c:deactivate("ccm1", "callmanager")
m = mark()
c:activate("ccm1", "callmanager")
returns_after(m, 40)
c:rest { prove = true }
