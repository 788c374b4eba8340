-- A conference party transfers its call to a hunt pilot, which forwards it to another one. The
-- record keeps the bridge as its called party.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm3" },
		g2 = { "ccm2" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000002", pool = "p1", dn = "1002" },
		{ "SEP000000000003", pool = "p1", dn = "1003" },
		{ "SEP000000000009", pool = "p2", dn = "1009" },
	},
	route_points = {
		{ "CTIRP_5000", pool = "p1", dn = "5000", cfna = "7100" },
	},
	parameters = {
		["SDL Link KeepAlive Interval"] = 1000, ["SDL Link KeepAlive Timeout"] = 3000, ["SDL Link TCP Retry Time"] = 0,
		["CDR Enabled Flag"] = true,
	},
	line_groups = {
		{ "lg1", members = { "1009" }, rna_timeout = 4 },
		{ "lg2", members = { "1009" }, rna_timeout = 4 },
	},
	hunt_lists = {
		{ "hl1", group = "g2", line_groups = { "lg1", "lg2" } },
		{ "hl2", group = "g1", line_groups = { "lg2" } },
	},
	hunt_pilots = {
		{ "7100", hunt_list = "hl1" },
		{ "710X", hunt_list = "hl2", cfna = "5000" },
	},
}
]], { seed = "76010250", speed = 10 })

c:phone("SEP000000000002"):call("1003")
advance "10ms"
c:phone("SEP000000000003"):answer()
advance "10ms"
c:phone("SEP000000000003"):conference("1001")
advance "10ms"
c:phone("SEP000000000001"):answer()
c:phone("SEP000000000003"):conference()
advance "10ms"
c:phone("SEP000000000001"):transfer("7101")
advance "10ms"
c:phone("SEP000000000001"):transfer()
c:at("ccm3:callmanager", "CcHuntNextRes", "freeze ccm3:callmanager", { nth = "2", moment = "after_handled" })
advance "3s"
c:drop_link("ccm3:callmanager", "phones")
advance "2s"
c:rest({ prove = true })
