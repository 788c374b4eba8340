-- A site with a server that only one of its pools uses, and a site without a server where only one pool
-- has SRST. The short timers let a test in real time finish quickly.
return {
	nodes = { "hq1", "hq2", "plant1" },
	groups = { hq = { "hq1", "hq2" }, plant = { "hq1", "plant1" } },
	pools = { hq = "hq", floor = "plant", office = "hq", shop = "hq", store = "hq" },
	sites = {
		plant = { nodes = { "plant1" }, pools = { "floor", { "office", srst = true } } },
		town = { pools = { { "shop", srst = true }, "store" } },
	},
	phones = {
		{ "HQ1", dn = "1001", pool = "hq" },
		{ "FLOOR1", dn = "2001", pool = "floor" },
		{ "OFFICE1", dn = "2002", pool = "office" },
		{ "SHOP1", dn = "3001", pool = "shop" },
		{ "STORE1", dn = "3002", pool = "store" },
	},
	ports = { { "PORT", dn = "6001", pool = "hq" } },
	users = {
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "PORT" },
		},
	},
	apps = { ivr = { ctimanagers = { "hq1", "hq2" } } },
	parameters = {
		["Station KeepAlive Interval"] = 1,
		["Station TCP Retry Time"] = 1,
		["Station Registration Retry Interval"] = 1,
		["Connection Monitor Duration"] = 1,
		["Password Hash Memory"] = 8,
	},
}
