admin "change huntlist list --members first"
admin "change linegroup first --members 1011,1019"
off_hook "SEP1"
visits "SEPBUSY"
assert(exhausted "Busy" == 1)
got("NewCall", "SEPBUSY", { reason = "FORWARDBUSY", original_called = "7000", last_redirecting = "7000" })
visits("", "7100")
got("CallStateChanged", "SEPA", { cause = "USERBUSY" })
hang_up "SEP1"
visits("SEP1", "7100")
got("CallStateChanged", "SEPA", { cause = "NOANSWERFROMUSER" })

admin "change linegroup first --members 1019"
visits "SEPBUSY"
assert(exhausted "NotAvailable" == 1)

-- Each forward has its own search space, and does not use the caller's.
admin "change line SEPA 1 --sharedlineappear hidden"
admin "change huntpilot 7000 --fkcallingsearchspace_cfb ''"
visits ""
admin "change linegroup first --members 1011,1012,1013"
visits "SEP1 SEP2 SEP3 SEPNA"
admin "change huntpilot 7000 --fkcallingsearchspace_cfna ''"
visits "SEP1 SEP2 SEP3"
got("CallStateChanged", "SEPA", { cause = "UNALLOCATEDNUMBER" })

-- The maximum hunt timer interrupts a member, but not an answered call.
admin "change huntpilot 7000 --fkcallingsearchspace_cfna hidden --cfnaduration 15"
act(app, "call", "SEPA", "7000")
advance "14500ms"
rings "SEP2"
advance "500ms"
rings "SEPNA"
assert(exhausted "NoAnswer" == 0)
hang_up "SEPA"
act(app, "call", "SEPA", "7000")
act(app, "answer", "SEP1")
never(app, "CallClosed", within "1m")
