-- An application can come back before the CallManager has learned that its old registration is gone. It gets its
-- port as soon as the CallManager knows.
local c = cluster "three-nodes"
local ivr = c:app("ivr", { ctimanagers = { "ccm3", "ccm2" } })
local two = c:app("two", { user = "ivr", ctimanagers = { "ccm1" }, extended = true })
local port = { device = "CTIP_6001" }
ivr:open "CTIP_6001"
expect(ivr, "LineInService", port)

say "The application is the first to detect that its CTIManager has failed."
local m = mark()
c:freeze("ccm3", "ctimanager") -- holds its links open for a moment
c:drop_link("app:ivr", "ccm3:ctimanager", { one_way = true })
expect(ivr, "ProviderInService", { node = "ccm2" }, from(m))
advance "200ms"
c:kill("ccm3", "ctimanager")
expect(ivr, "LineInService", port, within "1s", from(m), clause "CTF-03")

say "Its successor opens the port through another CTIManager while the close is still in transit."
c:slow("ccm2:ctimanager", "ccm1:callmanager", "300ms")
m = mark()
c:kill "app:ivr"
two:open "CTIP_6001"
expect(two, "LineInService", port, from(m), clause "MED-02 APF-05")
