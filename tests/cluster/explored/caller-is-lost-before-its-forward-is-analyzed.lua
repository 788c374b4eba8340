-- The caller is lost between a hunt pilot's forward and its digit analysis. The record names the
-- forward's destination.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm2", "ccm3" },
	groups = {
		g1 = { "ccm3", "ccm2" },
		g2 = { "ccm2", "ccm3" },
	},
	pools = { p1 = "g1", p2 = "g2" },
	phones = {
		{ "SEP000000000001", pool = "p2", dn = "1001" },
		{ "SEP000000000081", pool = "p1", dn = "1081" },
	},
	parameters = {
		["CDR Enabled Flag"] = true,
	},
	line_groups = {
		{ "lg1", members = { "1081" } },
		{ "lg2", members = { "1081" } },
	},
	hunt_lists = {
		{ "hl1", group = "g2", line_groups = { "lg1", "lg2" } },
		{ "hl2", group = "g2", line_groups = { "lg2", "lg1" } },
	},
	hunt_pilots = {
		{ "7100", hunt_list = "hl1" },
		{ "710X", hunt_list = "hl2", cfna = "1001", max_hunt = 9 },
	},
}
]], { seed = "76270207", speed = 10 })

c:power_off("ccm3")
c:phone("SEP000000000001"):call("7101")
advance "10ms"
c:freeze("ccm2:callmanager")
advance "10s"
c:rest({ prove = true })
