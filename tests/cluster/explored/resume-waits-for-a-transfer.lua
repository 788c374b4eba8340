-- A SIP phone resumes its call while a conference of two becomes a plain call. The leg saves the
-- request until the slow link has delivered the commit.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = {
		g1 = { "ccm1" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	partitions = { "red", "blue" },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001" },
		{ "SEP000000000003", pool = "p1", dn = "1003" },
		{ "SEP000000000006", pool = "p2", dn = "1006", partition = "red", sip = true },
	},
	users = {
		user1 = { application = false, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000003", "SEP000000000006" } },
	},
	line_groups = { { "lg1", members = { "1006/red" } } },
	hunt_lists = { { "hl1", group = "g1", line_groups = { "lg1" } } },
	hunt_pilots = { { "7100", hunt_list = "hl1" } },
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]], { seed = "76066185", speed = 10 })
local app1 = c:app("app1", { user = "user1", heartbeat = "30s", ctimanagers = { "ccm2" }, key = "user1", wait = false })

app1:open("SEP000000000001")
c:slow("ccm1:callmanager", "ccm2:callmanager", "15ms")
advance "10s"
app1:call("SEP000000000001", "7100")
advance "150ms"
c:phone("SEP000000000006"):answer()
advance "1s"
app1:conference("SEP000000000001", "1003")
advance "150ms"
c:phone("SEP000000000003"):answer()
app1:complete("SEP000000000001")
c:phone("SEP000000000006"):hold()
advance "151458us"
c:phone("SEP000000000001"):rmlstc()
advance "30ms"
c:phone("SEP000000000006"):resume()
c:rest({ prove = true })
