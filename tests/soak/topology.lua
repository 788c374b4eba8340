-- The cluster of scripts/soak. ccm4 is never killed. It has its own devices and takes over others.
-- Each group gets the same devices, with its node's number N in their numbers:
--   N001 to N010  phones that answer by themselves; N009 and N010 use SIP
--   N101 to N104  CTI ports
--   N200          a route point
--   N300          an outside phone
-- The site "branch" has only such phones, as 5001 to 5010, and an SRST router.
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
	sites = { branch = { pools = { { "p5", srst = true, connection_monitor = 5 } } } },
	phones = {},
	ports = {},
	route_points = {},
	users = {},
	sip_trunks = {
		{ "trunk", destinations = { "127.c.0.90:5060" }, transport = "udp", pool = "p1",
			all_nodes = true },
	},
	route_patterns = { { "9.XXXX", discard = "PreDot", trunk = "trunk" } },
	parameters = {
		-- A silent program is detected after a second.
		["SDL Link KeepAlive Interval"] = 250,
		["SDL Link KeepAlive Timeout"] = 1000,
		-- The soak divides the others by 10. A silent phone or WAN is detected within two seconds.
		["Station KeepAlive Interval"] = 5,
		["SIP Station KeepAlive Interval"] = 5,
		["Station TCP Retry Time"] = 5,
		-- These leave a busy machine a few seconds to react.
		["CTI New Call Accept Timer"] = 40,
		["Directory Login Timer"] = 300,
	},
}

local function add(list, item) list[#list + 1] = item end

local devices = { [0] = {}, [1] = {} }

local function add_phones(n, group)
	local pool, phone = "p" .. n, "SEP00000000" .. n
	t.pools[pool] = group
	add(t.phones, { phone .. "001", dn = n .. "001", count = 8, pool = pool, auto_answer = "speaker" })
	add(t.phones, { phone .. "009", dn = n .. "009", count = 2, pool = pool, auto_answer = "speaker",
		model = 8845 })
	return pool, phone
end

for n = 1, 4 do
	local pool, phone = add_phones(n, "g" .. n)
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
add_phones(5, "g3")
for i = 0, 1 do
	t.users[i == 1 and "roaming" or "steady"] = { application = true, password = "soak",
		groups = { "Standard CTI Enabled" }, devices = devices[i] }
end
return t
