-- For RtpTest. The timers are long, so that load cannot trigger them.
return {
	nodes = { "ccm1", "ccm2" },
	groups = { application = { "ccm1", "ccm2" }, phones = { "ccm2" } },
	pools = { application = "application", phones = "phones" },
	phones = { { "SEP000000000001", dn = "2001", pool = "phones" } },
	route_points = { { "CTIRP_5000", dn = "5000", ring = 300, pool = "application" } },
	ports = { { "CTIP_6001", dn = "6001", ring = 300, pool = "application" } },
	sip_trunks = {
		{ "carrier", destinations = { "127.c.0.90" }, all_nodes = true, pool = "phones" },
	},
	users = {
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001" },
		},
	},
	parameters = {
		["CTI New Call Accept Timer"] = 300,
		["Digit Analysis Timer"] = 60,
		["Directory Login Timer"] = 300,
		["Media Exchange Timeout"] = 300,
		["Provider Open Time"] = 0,
		["SDL Link KeepAlive Timeout"] = 300000,
	},
}
