-- A company with headquarters and two branches. `rehome reference topologies` lists all fields.
---@type rehome.topology
return {
	-- The first node is the publisher, which handles no calls here.
	nodes = { { "pub", callmanager = false, ctimanager = false }, "sub1", "sub2" },
	-- A device registers with the first node of its group that is in service.
	groups = { sub1_first = { "sub1", "sub2" }, sub2_first = { "sub2", "sub1" } },
	-- Each device is in a pool, and each pool names a group.
	pools = { hq = "sub1_first", boston = "sub2_first", denver = "sub2_first" },
	-- A site is behind a WAN link. With SRST, its phones use a local router while that is down.
	sites = {
		boston = { pools = { { "boston", srst = true } } },
		denver = { pools = { { "denver", srst = true } } },
	},

	-- Inbound calls keep their last four digits. SRST routers send srst_patterns to the gateway.
	gateways = {
		{ "boston-gw", protocol = "MGCP", pool = "boston", significant_digits = 4,
			srst_patterns = { "911", "9.!" } },
		{ "denver-gw", protocol = "MGCP", pool = "denver", significant_digits = 4,
			srst_patterns = { "911", "9.!" } },
		{ "hq-gw1", protocol = "MGCP", pool = "hq", significant_digits = 4 },
		{ "hq-gw2", protocol = "MGCP", pool = "hq", significant_digits = 4 },
	},
	route_groups = {
		{ "boston", trunks = { "boston-gw" } },
		{ "denver", trunks = { "denver-gw" } },
		{ "hq", trunks = { "hq-gw1", "hq-gw2" } },
	},
	-- "local" stands for the route group of the caller's pool.
	local_route_groups = { { "local" } },
	pool_route_groups = {
		{ "boston", local_group = "local", route_group = "boston" },
		{ "denver", local_group = "local", route_group = "denver" },
		{ "hq", local_group = "local", route_group = "hq" },
	},
	-- A call tries the route groups of its list in order.
	route_lists = { { "pstn", route_groups = { "local", "hq" }, group = "sub1_first" } },

	-- Everyone can dial 911. Other outside calls need the search space "staff".
	partitions = { "outside" },
	search_spaces = { staff = { "outside" } },
	route_patterns = {
		{ "911", route_list = "pstn", urgent = true },
		{ "9.911", route_list = "pstn", urgent = true, discard = "PreDot" },
		{ "9.1[2-9]XXXXXXXXX", route_list = "pstn", discard = "PreDot", partition = "outside" },
	},

	-- count repeats an entry with consecutive names and numbers: 1001 to 1010.
	-- While a branch is unreachable, cfur forwards its calls to the operator.
	phones = {
		{ "SEP000000001001", count = 10, dn = "1001", pool = "hq", css = "staff", model = 8845 },
		{ "SEP000000002001", count = 5, dn = "2001", pool = "boston", css = "staff", cfur = "1001" },
		{ "SEP000000003001", count = 5, dn = "3001", pool = "denver", css = "staff", cfur = "1001" },
	},
}
