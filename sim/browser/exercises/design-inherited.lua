-- The pool of the main site's gateways has one server, Denver does not use its own, and Boston has one gateway.
local function gateway(name, pool) return { name, protocol = "MGCP", pool = pool, answer = true, srst_patterns = { "911", "9.1[2-9]XXXXXXXXX" } } end
local function route(pool, group) return { pool, local_group = "Local", route_group = group } end
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { Office = { "ccm1", "ccm2" }, PSTN = { "ccm2" }, Boston = { "ccm2", "ccm1" }, Denver = { "ccm1", "ccm2" } },
	pools = { Office = "Office", PSTN = "PSTN", Boston = "Boston", Denver = "Denver" },
	sites = { Boston = { pools = { { "Boston", srst = true } } }, Denver = { nodes = { "ccm3" }, pools = { "Denver" } } },
	gateways = { gateway("main-gw", "PSTN"), gateway("main-gw2", "PSTN"), gateway("Boston-gw", "Boston"),
		gateway("Denver-gw", "Denver"), gateway("Denver-gw2", "Denver") },
	route_groups = { { "main", gateways = { "main-gw", "main-gw2" } }, { "Boston", gateways = { "Boston-gw" } },
		{ "Denver", gateways = { "Denver-gw", "Denver-gw2" } } },
	local_route_groups = { { "Local" } },
	pool_route_groups = { route("Office", "main"), route("PSTN", "main"), route("Boston", "Boston"), route("Denver", "Denver") },
	route_lists = { { "outside", route_groups = { "Local" }, group = "Office", all_nodes = true } },
	route_patterns = { { "911", route_list = "outside", urgent = true }, { "9.1[2-9]XXXXXXXXX", route_list = "outside", discard = "PreDot" } },
	phones = { { "SEP000000001001", count = 12, dn = "1001", pool = "Office" }, { "SEP000000002001", count = 8, dn = "2001", pool = "Boston" },
		{ "SEP000000003001", count = 8, dn = "3001", pool = "Denver" } },
}
