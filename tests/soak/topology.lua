-- The cluster of scripts/soak. ccm4 is never killed. It has its own devices and takes over others.
-- Each group gets the same devices, with its node's number N in their numbers:
--   N001 to N010  phones that answer by themselves; N009 and N010 use SIP
--   N101 to N104  CTI ports
--   N200          a route point
--   N300          an outside phone
-- The user "roaming" controls the odd ports and route points, and "steady" the even ones.
local t = {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = {
		g1 = { "ccm1", "ccm2", "ccm3" },
		g2 = { "ccm2", "ccm3", "ccm4" },
		g3 = { "ccm3", "ccm4" },
		g4 = { "ccm4", "ccm1" },
	},
	pools = {},
	phones = {},
	ports = {},
	route_points = {},
	users = {},
	sip_trunks = {
		{ "trunk", destinations = { "127.c.0.90:5060" }, transport = "udp", pool = "p1",
			all_nodes = true },
	},
	route_patterns = { { "9.XXXX", discard = "PreDot", trunk = "trunk" } },
	-- The soak divides these by 10. They leave a busy machine a few seconds to react.
	parameters = {
		["CTI New Call Accept Timer"] = 40,
		["Directory Login Timer"] = 300,
	},
}

local function add(list, item) list[#list + 1] = item end

local devices = { [0] = {}, [1] = {} }
for n = 1, 4 do
	local pool, phone = "p" .. n, "SEP00000000" .. n
	t.pools[pool] = "g" .. n
	add(t.phones, { phone .. "001", dn = n .. "001", count = 8, pool = pool, auto_answer = "speaker" })
	add(t.phones, { phone .. "009", dn = n .. "009", count = 2, pool = pool, auto_answer = "speaker",
		model = 8845 })
	if n < 4 then
		add(t.phones, { phone .. "300", dn = n .. "300", pool = pool, digest_user = n .. "300",
			digest_password = n .. "300" })
	end
	add(t.ports, { "CTIP_" .. n .. "101", dn = n .. "101", count = 4, pool = pool })
	add(t.route_points, { "CTIRP_" .. n .. "200", dn = n .. "200", pool = pool })
	for i = 1, 4 do
		add(devices[i % 2], "CTIP_" .. n .. "10" .. i)
	end
	add(devices[n % 2], "CTIRP_" .. n .. "200")
	add(devices[1], phone .. "001")
	add(devices[0], phone .. "009")
end
for i = 0, 1 do
	t.users[i == 1 and "roaming" or "steady"] = { application = true, password = "soak",
		groups = { "Standard CTI Enabled" }, devices = devices[i] }
end
return t
