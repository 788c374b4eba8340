serves("SEP1", "SEPA")
serves("SEP1", "SEPC")

-- Each member rings for the timeout of its own group.
act(app, "call", "SEPA", "7000")
for _, turn in ipairs { { "SEP1", "9500ms" }, { "SEP2", "9500ms" }, { "SEP3", "9500ms" }, { "SEP4", "4500ms" } } do
	rings(turn[1])
	advance(turn[2])
	rings(turn[1])
	advance "500ms"
end
rings "SEPNA"
assert(exhausted "NoAnswer" == 1)
got("NewCall", "SEPNA", { reason = "FORWARDNOANSWER", calling = "1001", original_called = "7000", last_redirecting = "7000" })
hang_up "SEPA"
rings ""

-- A member that calls its own pilot is skipped.
visits("SEP1 SEP2 SEP4 SEPNA", "7000", "SEP3")

-- A shared line rings on all its devices.
admin "change linegroup first --members 2000,1013"
act(app, "call", "SEPA", "7000")
rings "SEPX SEPY"
advance "10s"
rings "SEP3"
act(app, "answer", "SEP3")
got("CallStateChanged", "SEPA", { state = "CONNECTED", called = "1013" })
hang_up "SEPA"
act(app, "call", "SEPA", "7000")
act(app, "answer", "SEPY")
got("CallStateChanged", "SEPX", { state = "CONNECTED", called = "2000", remote = true })
hang_up "SEPA"
got("CallClosed", "SEPX")
