-- A phone without its required MTP cannot hold, so its call goes on while its next one fails
-- (MRS-06).
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm3" },
	groups = {
		g1 = { "ccm1", "ccm3" },
		g2 = { "ccm3", "ccm1" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000002", pool = "p2", dn = "1002", auto_answer = "speaker", mtp_required = true },
	},
	media_resources = { { "mr0", type = "bridge", pool = "p1" }, { "mr1", type = "mtp", pool = "p2" }, }, media_groups = { { "mg", members = { "mr0", "mr1" } } }, media_lists = { { "ml", groups = { "mg" } } },
	park_numbers = { { "881X", node = "ccm1" }, { "8830", node = "ccm3" }, },
	users = {
		user1 = { application = true, password = "secret",
			groups = { "Standard CTI Enabled" },
			devices = { "SEP000000000001", "SEP000000000002" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
		["Node Boot Time"] = 0,
		["Station Registration Rate"] = 0,
	},
}
]], { seed = "76362670", speed = 1 })
local app1 = c:app("app1", { user = "user1", heartbeat = "5s", ctimanagers = { "ccm3", "ccm1" }, extended = true, wait = false })

app1:open("SEP000000000002")
c:power_off("ccm3")
advance "2m"
c:phone("SEP000000000001"):call("1002")
advance "1ms"
app1:unpark("SEP000000000002", "8830")
advance "10ms"
c:rest({ prove = true })
