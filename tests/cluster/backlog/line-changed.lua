local m = hold_third()
ivr:lineclose("CTIP_6003", "6003")
advance "50ms"
ivr:lineopen("CTIP_6003", "6003")
advance "50ms"
c:thaw(second)
all_arrive(m, "ccm2")
call_gets("6003", "OFFERING")
call_gets("6004", "ACCEPTED")
c:rest { prove = true }
