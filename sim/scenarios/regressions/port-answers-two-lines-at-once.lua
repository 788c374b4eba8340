-- Both answers can reach the port before either has taken effect. Only one call may stay active.
local c = cluster("devices", { virtual = true })
local a, b = c:phone "SEP000000000001", c:phone "SEP000000000002"
local ivr = c:app("ivr", { ctimanagers = { "ccm3" } })

ivr:open "CTIP_6100"
expect(ivr, "LineInService", { device = "CTIP_6100" }, times(2), within "2s")
for _, call in ipairs { { a, "6100" }, { b, "6101" } } do
	call[1]:call(call[2])
	expect(ivr, "NewCall", { dn = call[2] }, within "2s")
end
local m = mark()
c:freeze "ccm2:callmanager" -- so that both requests wait in its queue
ivr:answer("CTIP_6100", { party = "1001" })
ivr:answer("CTIP_6100", { party = "1002" })
advance "100ms"
c:thaw("ccm2:callmanager", { batch = true })
advance "2s"
local connected = seen(ivr, "CallStateChanged", { state = "CONNECTED" }, from(m))
local held = seen(ivr, "CallStateChanged", { state = "ONHOLD" }, from(m))
assert(connected - held == 1, ("%d calls connected, and %d were held"):format(connected, held))
