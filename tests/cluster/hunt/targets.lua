local function answered(fields)
	rings "SEP1"
	got("NewCall", "SEP1", fields)
	act(app, "answer", "SEP1")
	got("CallStateChanged", "SEPA", { state = "CONNECTED", called = "1011" })
	hang_up "SEPA"
end

local function connect()
	act(app, "call", "SEPA", "1002")
	act(app, "answer", "SEPB")
end

admin "add huntpilot '\\+140855570XX' list"
for dialed, pilot in pairs { ["7000"] = "7000", ["7142"] = "7142", ["0"] = "7000", ["+14085557001"] = "+14085557001" } do
	act(c:phone "SEPA", "call", dialed)
	answered { original_called = pilot }
end

admin "change number 1002 --cfadestination 7000"
act(app, "call", "SEPA", "1002")
answered { reason = "FORWARDALL", original_called = "1002", last_redirecting = "1002" }
admin "change number 1002 --cfadestination '' --cfnadestination 7000 --cfnaduration 3"
act(app, "call", "SEPA", "1002")
advance "3s"
answered { reason = "FORWARDNOANSWER", original_called = "1002" }
admin "change number 1001 --cfbdestination 7000"
act(app, "call", "SEPA", "1001")
answered { reason = "FORWARDBUSY" }

act(app, "call", "SEPA", "5000")
act(app, "redirect", "RP", "7000")
answered { reason = "REDIRECT", original_called = "5000" }
connect()
act(app, "transfer", "SEPB", "7000")
answered { calling = "1001" }

-- A transfer that is completed during the hunt: later members see the new caller.
connect()
act(app, "consult", "SEPB", "7000")
act(app, "complete", "SEPB")
got("CallPartyInfoChanged", "SEP1", { calling = "1001" })
advance "10s"
got("NewCall", "SEP2", { calling = "1001" })
act(app, "answer", "SEP2")
got("CallStateChanged", "SEPA", { state = "CONNECTED", called = "1012" })
hang_up "SEPA"
connect()
act(app, "consult", "SEPB", "7000")
act(app, "complete", "SEPB")
advance "36s"
rings "SEPNA"
hang_up "SEPA"

-- A member's redirect ends the hunt, unless it fails.
act(app, "call", "SEPA", "7000")
expect_refused(function() app:redirect("SEP1", "4444") end)
advance "10s"
act(app, "redirect", "SEP2", "1003")
advance "40s"
rings "SEPC"
hang_up "SEPA"

-- Loops end.
admin "change huntlist list --members second"
admin "change huntpilot 7000 --cfnadestination 7000 --cfbdestination 7000"
act(app, "call", "SEPA", "7000")
advance "2m"
assert(#offered == 13)
rings ""
hang_up "SEPA"
admin "change linegroup second --members 1019"
visits ""
got("CallStateChanged", "SEPA", { cause = "NOROUTETODDESTINATION" })

admin "change huntpilot 7000 --blockenable t"
visits ""
assert(exhausted "NotAvailable" == 0)
