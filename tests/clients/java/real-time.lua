-- For RealTimeTest. The timers that it does not test are long, so that load cannot trigger them.
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { devices = { "ccm1" } },
	pools = { devices = "devices" },
	phones = { { "SEP000000000001", count = 3, dn = "2001" } },
	route_points = { { "CTIRP_5000", dn = "5000", cfof = "2003", ring = 300 } },
	users = {
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "SEP000000000003" },
		},
	},
	parameters = {
		["Application Heartbeat Minimum Interval"] = 3,
		["CTI New Call Accept Timer"] = 300,
		["Provider Open Time"] = 0,
		["SDL Link KeepAlive Timeout"] = 300000,
	},
}
