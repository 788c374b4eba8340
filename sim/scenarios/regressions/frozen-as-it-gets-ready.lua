-- CMF-15: a program that was frozen just after it had said that it is ready, and before anybody had heard it, counted as starting
-- for ever; and the phones of such a program were never plugged in.
local c     = cluster "three-nodes"
local phone = c:phone "SEP000000000001"
expect(phone, "StationRegisterAck")

local m = mark()
c:restart("phones", { no_wait = true })
for _ = 1, 12000000 do end -- hears nothing meanwhile
c:freeze "phones"
advance "50ms"
c:thaw "phones"
expect(phone, "StationRegisterAck", from(m), clause "CMF-15")
