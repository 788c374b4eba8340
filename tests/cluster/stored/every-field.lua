-- A topology that uses every field, for test_stored_topology.c and test_text.c. They set CHANGED to a
-- set of field names, and those fields then get their other values.
local function v(field, usual, other)
	if CHANGED[field] then return other end
	return usual
end
local function on(field) return v(field, false, true) end
local function off(field) return v(field, true, false) end
local function add(field, entry) return v(field, nil, entry) end
local function pattern(of, p)
	p.partition, p.discard = add(of .. ".partition", "P"), add(of .. ".discard", "predot")
	p.mask, p.prefix = add(of .. ".mask", "1010"), add(of .. ".prefix", "1")
	p.calling_mask, p.description = add(of .. ".calling_mask", "9XXX"), add(of .. ".description", "E")
	p.block, p.urgent = on(of .. ".block"), on(of .. ".urgent")
	return p
end

return {
	auto_restart = on "topology.auto_restart",
	management = on "topology.management",
	assumed_sites = on "topology.assumed_sites",
	parameters = { ["T302 Timer"] = 5000, ProviderRetryInterval = v("topology.parameters", 7, 8) },
	nodes = {
		"ccm1", "ccm2",
		{ "far-ccm3", callmanager = off "node.callmanager", ctimanager = off "node.ctimanager",
		  webdialer = on "node.webdialer", management = on "node.management",
		  description = add("node.description", "E") },
		add("topology.nodes", "ccm4"),
	},
	groups = { g1 = { "ccm1", "ccm2" }, g2 = { v("topology.groups", "ccm2", "ccm1") } },
	pools = { p1 = "g1", p3 = v("topology.pools", "g1", "g2"),
	          p2 = { group = v("pool.group", "g2", "g1"), media_list = add("pool.media_list", "ml") } },
	media_resources = {
		{ "m1", type = v("media_resource.type", "bridge", "mtp"), pool = v("media_resource.pool", "p1", "p2"),
		  node = add("media_resource.node", "ccm1"), capacity = add("media_resource.capacity", 4),
		  description = add("media_resource.description", "E") },
		add("topology.media_resources", { "m2", type = "music", pool = "p1", node = "ccm2" }),
	},
	media_groups = { { "mg", members = { add("media_group.members", "m1") } }, add("topology.media_groups", { "mg2" }) },
	media_lists = { { "ml", groups = { add("media_list.groups", "mg") } }, add("topology.media_lists", { "ml2" }) },
	sites = {
		far = {
			nodes = { add("site.nodes", "far-ccm3") },
			apps = { v("site.apps", "desk", "later") },
			pools = {
				{ "p2", srst = true, connection_monitor = v("site_pool.connection_monitor", nil, 0) },
				add("site.pools", "p1"),
			},
		},
		New_York = add("site.location", { location = "New York" }),
		near = { pools = { { "p3", srst = v("site_pool.srst", "router", true) } } },
		Shadow = add("topology.sites", {}),
	},
	srst_references = {
		{ "router", address = add("srst_reference.address", "192.0.2.1"),
		  port = add("srst_reference.port", 2001) },
		add("topology.srst_references", { "spare" }),
	},
	directory_servers = {
		{ "ldap2", site = add("directory_server.site", "far"), port = add("directory_server.port", 636),
		  tls = on "directory_server.tls" },
		add("topology.directory_servers", { "ldap1" }),
	},
	partitions = { "P", "Q", add("topology.partitions", "R") },
	search_spaces = { S = { "P" }, T = { v("topology.search_spaces", "Q", "P") } },
	dial_rules = { short = { v("topology.dial_rules", ".... 0", "... 0") } },
	phones = {
		{ name = v("device.name", "SEP90", "SEP91"), dn = "1090", pool = "p1" },
		{ "SEP10", dn = "1010", count = v("device.count", 1, 2), model = v("device.model", 7961, 7970),
		  sip = on "device.sip", enbloc = on "device.enbloc", pool = v("device.pool", "p1", "p2"),
		  device_css = add("device.device_css", "S"), encrypted = on "device.encrypted",
		  cti_restricted = on "device.cti_restricted", owner = add("device.owner", "u1"),
		  mtp_required = on "device.mtp_required", media_list = add("device.media_list", "ml"),
		  extension_mobility = on "device.extension_mobility", description = add("device.description", "E") },
		{ "SEP35", dn = "1035", pool = "p3", digest_user = "d3",
		  digest_hash = v("device.digest_hash", "0", "1") .. "123456789abcdef0123456789abcdef" },
		{ "SEP20", dn = "1020", pool = "p2", model = 7961, sip = true,
		  transport = add("device.transport", "udp"), dial_rules = add("device.dial_rules", "short") },
		{ "SEP30", dn = "1030", pool = "p3", digest_user = v("device.digest_user", "d1", "d2"),
		  digest_password = v("device.digest_password", "clear-text-1", "clear-text-2") },
		{ "SEP40", pool = "p1", lines = {
			{ dn = v("line.dn", "1040", "1041"), partition = add("line.partition", "P"),
			  display = add("line.display", "A"), alerting_name = add("line.alerting_name", "B"),
			  cfa = add("line.cfa", "1"), cfb = add("line.cfb", "1"), cfb_int = add("line.cfb_int", "1"),
			  cfna = add("line.cfna", "1"), cfna_int = add("line.cfna_int", "1"),
			  cfur = add("line.cfur", "1"), cfur_int = add("line.cfur_int", "1"),
			  css = add("line.css", "S"), cfa_css = add("line.cfa_css", "S"),
			  cfb_css = add("line.cfb_css", "S"), cfna_css = add("line.cfna_css", "S"),
			  cfur_css = add("line.cfur_css", "S"), auto_answer = add("line.auto_answer", "headset"),
			  ring = add("line.ring", 9), max_calls = add("line.max_calls", 9),
			  busy_trigger = add("line.busy_trigger", 1), cti_restricted = on "line.cti_restricted",
			  pickup_group = add("line.pickup_group", "sales"), label = add("line.label", "E"),
			  dn_description = add("line.dn_description", "E"), index = add("line.index", 3),
			  cfb_int_css = add("line.cfb_int_css", "S"), cfna_int_css = add("line.cfna_int_css", "S"),
			  cfur_int_css = add("line.cfur_int_css", "S") },
			add("device.lines", { dn = "1042" }),
		} },
		add("topology.phones", { "SEP50", dn = "1050", pool = "p1" }),
	},
	ports = {
		{ "PORT1", dn = "6001", pool = "p1", cfof = v("line.cfof", "1010", "1020"),
		  cfof_css = add("line.cfof_css", "S") },
		add("topology.ports", { "PORT2", dn = "6002", pool = "p1" }),
	},
	route_points = { add("topology.route_points", { "RP", dn = "5000", pool = "p1" }) },
	voice_mail_ports = { add("topology.voice_mail_ports", { "VM1", dn = "8001", pool = "p1" }) },
	numbers = { add("topology.numbers", { "1999", cfa = "1010" }) },
	voice_mail_pilots = {
		{ "8000", css = add("voice_mail_pilot.css", "S"), default = on "voice_mail_pilot.default",
		  description = add("voice_mail_pilot.description", "E") },
		add("topology.voice_mail_pilots", { "8100" }),
	},
	device_profiles = { { "Desk 1", lines = { add("device_profile.lines", "1090") }, users = { add("device_profile.users", "u1") },
		description = add("device_profile.description", "E") }, add("topology.device_profiles", { "Desk 2" }) },
	login_services = { { "em", nodes = { add("login_service.nodes", "ccm1") }, phones = { add("login_service.phones", "SEP20") } },
		add("topology.login_services", { "em2" }) },
	user_groups = {
		{ "staff", roles = { add("user_group.roles", "Standard CTI Enabled") } },
		add("topology.user_groups", { "others" }),
	},
	unchecked = {
		{ "9.@", type = v("unchecked.type", "routepattern", "translation"),
		  partition = add("unchecked.partition", "P"), reason = v("unchecked.reason", "it uses @", "E") },
		add("topology.unchecked", { "mobility", type = "feature", reason = "E" }),
	},
	placeholders = {
		{ "g2", type = v("placeholder.type", "group", "node") },
		add("topology.placeholders", { "p1", type = "devicepool" }),
	},
	users = {
		u4 = { password_hash = "$argon2id$v=19$m=8,t=1,p=1$AAAAAAAAAAAAAAAAAAAAAA$" ..
		       v("user.password_hash", "A", "B") .. "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA" },
		u1 = { password = "clear-text-3", groups = { "Standard CTI Enabled" }, devices = { "PORT1" } },
		u2 = { password = v("user.password", "clear-text-4", "clear-text-5"),
		       application = on "user.application", display = add("user.display", "C"),
		       groups = { add("user.groups", "Standard CTI Enabled") },
		       devices = { add("user.devices", "SEP10") } },
		u3 = add("topology.users", { password = "clear-text-6" }),
	},
	apps = {
		desk = { kind = add("app.kind", "TAPI"), user = v("app.user", "u1", "u2"),
		         password = add("app.password", "clear-text-7"), key = add("app.key", "u1"),
		         ctimanagers = v("app.ctimanagers", { "ccm1", "ccm2" }, { "ccm2", "ccm1" }) },
		soft = { kind = "softphone", user = "u1", ctimanagers = { "ccm1" }, clock = add("app.clock", "18:30"),
		         config = v("app.config", { device = "PORT1" }, { phone = "SEP10" }) },
		u1 = add("topology.apps", { ctimanagers = { "ccm1" } }),
	},
	translations = {
		pattern("translation", { "0.X", css = add("translation.css", "S"),
		                         caller_css = on "translation.caller_css" }),
		add("topology.translations", { "00" }),
	},
	route_patterns = {
		pattern("route_pattern", { "9.1", trunk = add("route_pattern.trunk", "t1") }),
		{ "92", gateway = add("route_pattern.gateway", "gw1") },
		{ "93", route_list = add("route_pattern.route_list", "rl") },
		add("topology.route_patterns", { "94" }),
	},
	park_numbers = {
		{ "77XX", node = v("park_number.node", "ccm1", "ccm2"), partition = add("park_number.partition", "P"),
		  description = add("park_number.description", "E") },
		add("topology.park_numbers", { "78XX", node = "ccm1" }),
	},
	pickup_groups = {
		{ "sales", number = v("pickup.number", "7900", "7901"), partition = add("pickup.partition", "P") },
		add("topology.pickup_groups", { "other", number = "7902" }),
	},
	line_groups = {
		{ "lg", members = { "1010", add("line_group.members", "1020") },
		  algorithm = add("line_group.algorithm", "broadcast"), rna_timeout = add("line_group.rna_timeout", 5),
		  no_answer = add("line_group.no_answer", "stop"), busy = add("line_group.busy", "stop"),
		  not_available = add("line_group.not_available", "stop") },
		add("topology.line_groups", { "lg2" }),
	},
	hunt_lists = {
		{ "hl", line_groups = { add("hunt_list.line_groups", "lg") },
		  group = v("hunt_list.group", "g1", "g2"), enabled = off "hunt_list.enabled",
		  description = add("hunt_list.description", "E") },
		{ "hl2", group = "g1" },
		add("topology.hunt_lists", { "hl3", group = "g1" }),
	},
	hunt_pilots = {
		{ "7000", hunt_list = v("hunt_pilot.hunt_list", "hl", "hl2"),
		  partition = add("hunt_pilot.partition", "P"), alerting_name = add("hunt_pilot.alerting_name", "D"),
		  cfna = add("hunt_pilot.cfna", "1"), cfna_css = add("hunt_pilot.cfna_css", "S"),
		  cfb = add("hunt_pilot.cfb", "1"), cfb_css = add("hunt_pilot.cfb_css", "S"),
		  max_hunt = add("hunt_pilot.max_hunt", 9), urgent = on "hunt_pilot.urgent",
		  block = on "hunt_pilot.block", description = add("hunt_pilot.description", "E") },
		add("topology.hunt_pilots", { "7001", hunt_list = "hl" }),
	},
	sip_trunks = {
		{ "t1", destinations = { "127.c.0.85", add("sip_trunk.destinations", "127.c.0.86") },
		  pool = v("sip_trunk.pool", "p1", "p2"), all_nodes = on "sip_trunk.all_nodes",
		  transport = add("sip_trunk.transport", "udp"), css = add("sip_trunk.css", "S"),
		  significant_digits = add("sip_trunk.significant_digits", 4),
		  prefix = add("sip_trunk.prefix", "1"), ping = on "sip_trunk.ping",
		  media_list = add("sip_trunk.media_list", "ml"), mtp_required = on "sip_trunk.mtp_required",
		  codecs = add("sip_trunk.codecs", "g729"),
		  location = add("sip_trunk.location", "far"), description = add("sip_trunk.description", "E") },
		{ "t2", destinations = { "127.c.0.87" }, pool = "p1", ping = true,
		  ping_up = add("sip_trunk.ping_up", 9), ping_down = add("sip_trunk.ping_down", 9),
		  ping_retry_ms = add("sip_trunk.ping_retry_ms", 200), ping_retries = add("sip_trunk.ping_retries", 2) },
		add("topology.sip_trunks", { "t3", destinations = { "127.c.0.88" }, pool = "p1" }),
	},
	gateways = {
		{ "gw1", protocol = v("gateway.protocol", "MGCP", "H.323"), pool = v("gateway.pool", "p1", "p2"),
		  group = add("gateway.group", "g2"), css = add("gateway.css", "S"),
		  significant_digits = add("gateway.significant_digits", 4), prefix = add("gateway.prefix", "1"),
		  channels = add("gateway.channels", 23), answer = add("gateway.answer", true),
		  circuit = add("gateway.circuit", "cas"), preserve = add("gateway.preserve", true),
		  switchback = add("gateway.switchback", "never"), switchback_delay = add("gateway.switchback_delay", 5),
		  switchback_time = add("gateway.switchback_time", "02:30"),
		  srst_patterns = add("gateway.srst_patterns", { "9.!", "911" }),
		  media_list = add("gateway.media_list", "ml"), mtp_required = on "gateway.mtp_required",
		  codecs = add("gateway.codecs", "g729"),
		  location = add("gateway.location", "far"), description = add("gateway.description", "E") },
		add("topology.gateways", { "gw2", protocol = "MGCP", pool = "p1" }),
	},
	route_groups = {
		{ "rg", trunks = { "t2", add("route_group.trunks", "t1") },
		  algorithm = add("route_group.algorithm", "top_down") },
		{ "rg2", gateways = { add("route_group.gateways", "gw1") } },
		add("topology.route_groups", { "rg3" }),
	},
	local_route_groups = { { "l1" }, { "l2" }, add("topology.local_route_groups", { "l3" }) },
	pool_route_groups = {
		{ "p1", local_group = v("pool_route_group.local_group", "l1", "l2"),
		  route_group = v("pool_route_group.route_group", "rg", "rg2") },
		add("topology.pool_route_groups", { "p2", local_group = "l1", route_group = "rg" }),
	},
	route_lists = {
		{ "rl", route_groups = { "rg", add("route_list.route_groups", "l1") },
		  group = v("route_list.group", "g1", "g2"), enabled = off "route_list.enabled",
		  all_nodes = on "route_list.all_nodes", description = add("route_list.description", "E") },
		add("topology.route_lists", { "rl2", group = "g1" }),
	},
}
