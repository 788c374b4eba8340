-- Hunting continues on the next node of the group, whether the first one dies or hangs.
for _, how in ipairs { "kill", "freeze" } do
	act(app, "call", "SEPA", "7000")
	advance "8s"
	with_down("ccm3:callmanager", { by = how }, function()
		advance "75s" -- the link to a hung node lasts up to 30 s
		same(table.concat(offered, " "), "SEP1 SEP2 SEP3 SEP4 SEPNA")
	end)
	hang_up "SEPA"
	advance "10s"
end

-- A disabled hunt list takes no calls, and its pilot does not forward.
admin "change huntlist list --routelistenabled f"
visits ""
got("CallStateChanged", "SEPA", { cause = "DESTINATIONOUTOFORDER" })
admin "change huntlist list --routelistenabled t"

-- An answered call does not need the hunt list, and a ringing one can still be answered.
act(app, "call", "SEPB", "7000")
act(app, "answer", "SEP1")
act(app, "call", "SEPA", "7000")
act(app, "call", "SEPC", "7000")
c:kill("ccm3", "callmanager")
c:kill("ccm4", "callmanager")
act(app, "answer", "SEP2")
got("CallStateChanged", "SEPA", { state = "CONNECTED" })
act(app, "hold", "SEP1")
got("CallStateChanged", "SEP1", { state = "ONHOLD" })
advance "10s"
rings "SEPNA"
for _, caller in ipairs { "SEPA", "SEPB", "SEPC" } do hang_up(caller) end
visits ""
got("CallStateChanged", "SEPA", { cause = "DESTINATIONOUTOFORDER" })

-- A new group applies to the next call.
admin "change huntlist list --callmanagergroup g1"
serves("SEP1", "SEPA")

-- The members of a lost node count as unregistered.
act(app, "call", "SEPA", "7000")
advance "10s"
rings "SEP2"
act(c, "kill", "ccm2", "callmanager")
same(table.concat(offered, " "), "SEP4")
