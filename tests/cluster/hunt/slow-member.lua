-- A member whose node responds after the timeout is released, and hunting does not wait for it.
admin "change linegroup first --members 1013,1011 --rnareversiontimeout 1"
admin "change huntpilot 7000 --cfnaduration 30"
c:freeze("ccm2", "callmanager")
act(c:phone "SEPA", "call", "7000")
advance "1s"
rings "SEP1"
c:thaw("ccm2", "callmanager")
advance "300ms"
rings "SEP1"
got("CallClosed", "SEP3")
hang_up "SEPA"

-- The maximum hunt timer also runs while the hunt list does not respond.
admin "change huntpilot 7000 --cfnaduration 1"
c:freeze("ccm3", "callmanager")
act(app, "call", "SEPA", "7000")
advance "1s"
c:thaw("ccm3", "callmanager")
advance "1s"
same(table.concat(offered, " "), "SEPNA")
hang_up "SEPA"
c:rest()
