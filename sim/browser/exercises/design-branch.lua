-- Denver depends on the main site for everything. Each pool has its own group, so that a new backup is one change.
return {
	nodes = { "ccm1", "ccm2" },
	groups = { Office = { "ccm1", "ccm2" }, Denver = { "ccm2", "ccm1" } },
	pools = { Office = "Office", Denver = "Denver" },
	sites = { Denver = { pools = { "Denver" } } },
	gateways = { { "main-gw", protocol = "MGCP", pool = "Office", answer = true }, { "main-gw2", protocol = "MGCP", pool = "Office", answer = true } },
	route_groups = { { "main", gateways = { "main-gw", "main-gw2" } } },
	local_route_groups = { { "Local" } },
	pool_route_groups = { { "Office", local_group = "Local", route_group = "main" }, { "Denver", local_group = "Local", route_group = "main" } },
	route_lists = { { "outside", route_groups = { "Local" }, group = "Office", all_nodes = true } },
	route_patterns = { { "911", route_list = "outside", urgent = true }, { "9.1[2-9]XXXXXXXXX", route_list = "outside", discard = "PreDot" } },
	phones = { { "SEP000000001001", count = 12, dn = "1001", pool = "Office" }, { "SEP000000003001", count = 8, dn = "3001", pool = "Denver" } },
}
