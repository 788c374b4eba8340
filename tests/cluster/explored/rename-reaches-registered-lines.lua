-- Registered lines follow a new name of their partition, search space, pickup number or pool.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1" },
	partitions = { "red" },
	search_spaces = { reds = { "red" } },
	phones = {
		{ "SEP000000000001", pool = "p1", dn = "1001", partition = "red", css = "reds" },
		{ "SEP000000000002", pool = "p1", dn = "1002", css = "reds", pickup_group = "all" },
	},
	pickup_groups = { { "all", number = "7900" } },
	local_route_groups = { { "local" } },
	gateways = { { "gw1", protocol = "H.323", pool = "p1", group = "g1" } },
	route_groups = { { "rg", trunks = { "gw1" } } },
	parameters = {
		["Station Boot Time"] = 3,
	},
}
]], { speed = 10 })

for _, change in ipairs({
	"change partition red --name blue",
	"change searchspace reds --name blues",
	"change pickupgroup all --dnorpattern 7901",
	"add poolroutegroup p1 local rg",
	"change devicepool p1 --name p2",
}) do
	c:administer(change)
	advance "1s"
	c:rest({ prove = true })
end
