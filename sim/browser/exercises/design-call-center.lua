-- The application, its ports and its agents have one server each.
return {
	nodes = { "ccm1", "ccm2" },
	groups = { Office = { "ccm1", "ccm2" }, CTI = { "ccm1" }, Agents = { "ccm2" } },
	pools = { Office = "Office", CTI = "CTI", Agents = "Agents" },
	phones = { { "SEP000000001001", count = 8, dn = "1001", pool = "Office" }, { "SEP000000002001", count = 2, dn = "2001", pool = "Agents" } },
	route_points = { { "CTIRP_5000", dn = "5000", pool = "CTI", cfna = "1001", cfof = "1001", ring = 60 } },
	ports = { { "CTIP_6001", count = 2, dn = "6001", pool = "CTI" } },
	users = { center = { application = true, groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002", "SEP000000002001", "SEP000000002002" },
		password_hash = "$argon2id$v=19$m=8,t=1,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA" } },
	apps = { ["Call-center"] = { kind = "ivr", user = "center", ctimanagers = { "ccm1" }, config = {
		route_point = "CTIRP_5000", ports = { "CTIP_6001", count = 2 }, agents = { agents = { "SEP000000002001", "SEP000000002002" } },
		menus = { welcome = { say = "For an agent, press 1.", seconds = 60, tries = 100, keys = { ["1"] = "agents" } } } } } },
}
