-- An application redirects a call and closes its port, while the peer is locked for a transfer.
-- The redirect is not a forward on failure.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2" },
		g3 = { "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2", p3 = "g3" },
	phones = {
		{ "SEP000000000005", pool = "p2", dn = "1005" },
		{ "SEP000000000006", pool = "p3", dn = "1006" },
	},
	ports = {
		{ "CTIP_6002", pool = "p2", dn = "6002", cfna = "1006" },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000005", "SEP000000000006", "CTIP_6002" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "76007866", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm1", "ccm2", "ccm3" }, wait = false })

app1:open("SEP000000000005")
app1:open("CTIP_6002")
c:at("ccm2:callmanager", "CcTransferLockRes", "freeze ccm2:callmanager", { nth = "1", moment = "before_handled" })
c:phone("SEP000000000006"):call("1005")
advance "10ms"
app1:answer("SEP000000000005")
app1:consult("SEP000000000005", "6002")
app1:complete("SEP000000000005")
advance "10ms"
app1:answer("CTIP_6002")
app1:redirect("CTIP_6002", "1004")
app1:close("CTIP_6002")
advance "1ms"
c:thaw("ccm2:callmanager", { batch = true })
c:rest({ prove = true })
