-- Media resources. The publisher ccm1 serves no phones, but runs the preferred bridge, MTP and music
-- source, and they register with ccm3. The phones use ccm2.
-- Phones 1003 and 1004 and the trunk (dial 8) require an MTP. The gateway (dial 9) has only G.729.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { phones = { "ccm2", "ccm3" }, media = { "ccm3", "ccm2" } },
	pools = {
		office = { group = "phones", media_list = "all" },
		branch = { group = "phones", media_list = "all" },
		media = "media",
	},
	sites = { branch = { pools = { { "branch", srst = true } } } },

	media_resources = {
		{ "CFB_pub", type = "bridge", node = "ccm1", pool = "media" },
		{ "MOH_pub", type = "music", node = "ccm1", pool = "media" },
		{ "MOH_sub", type = "music", node = "ccm3", pool = "media" },
		{ "MTP_pub", type = "mtp", node = "ccm1", pool = "media", capacity = 2 },
		{ "MTP_sub", type = "mtp", node = "ccm3", pool = "media" },
		{ "XCODE", type = "transcoder", pool = "media" },
	},
	media_groups = {
		{ "first", members = { "CFB_pub", "MTP_pub", "MOH_pub" } },
		{ "second", members = { "MTP_sub", "MOH_sub" } },
	},
	media_lists = { { "all", groups = { "first", "second" } } },

	gateways = { { "gw", protocol = "MGCP", pool = "office", codecs = "g729", answer = true } },
	sip_trunks = {
		{ "carrier", destinations = { "127.c.0.90:5060" }, transport = "udp", pool = "office", mtp_required = true },
	},
	route_patterns = {
		{ "9.XXXXXXX", gateway = "gw", discard = "PreDot" },
		{ "8.XXXXXXX", trunk = "carrier", discard = "PreDot" },
	},
	phones = {
		{ "SEP000000001001", count = 2, dn = "1001", pool = "office" },
		{ "SEP000000001003", count = 2, dn = "1003", pool = "office", mtp_required = true },
		{ "SEP000000002001", count = 2, dn = "2001", pool = "branch" },
	},
}
