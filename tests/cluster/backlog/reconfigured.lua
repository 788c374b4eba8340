local m = hold_third()
c:set_group("three", "ccm3,ccm1")
c:set_device("CTIP_6004", { cti = "restricted" })
c:set_line("CTIP_6003", { cfa = "6001" })
advance "1s"
c:thaw(second)
expect(ivr, "LineInService", { device = "CTIP_6003" }, within "30s", from(m), clause "CMF-06")
expect(ivr, "LineInService", { device = "CTIP_6005" }, within "30s", from(m), clause "CMF-06")
advance "10s"
m = mark()
caller:call "6003"
expect(ivr, "NewCall", { dn = "6001" }, within "5s", from(m), clause "USR-07")
c:rest { prove = true }
