-- A publisher and three subscribers, with a call center at 5000. Its IVR greets each caller for two
-- seconds, and then finds a free agent.
return {
	nodes = { { "pub", callmanager = false, ctimanager = false }, "sub1", "sub2", "sub3" },
	groups = { first = { "sub1", "sub2", "sub3" }, second = { "sub2", "sub3", "sub1" } },
	pools = { cti = "first", agents = "second" },

	gateways = { { "pstn-gw", protocol = "MGCP", pool = "cti" } },
	phones = { { "SEP2001", count = 24, dn = "2001", pool = "agents" } },
	route_points = { { "CTIRP_5000", dn = "5000", pool = "cti" } },
	ports = { { "CTIP_6001", count = 12, dn = "6001", pool = "cti" } },
	users = {
		center = {
			application = true,
			password = "center",
			groups = { "Standard CTI Enabled" },
			devices = {
				"CTIRP_5000",
				"CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004", "CTIP_6005", "CTIP_6006",
				"CTIP_6007", "CTIP_6008", "CTIP_6009", "CTIP_6010", "CTIP_6011", "CTIP_6012",
				"SEP2001", "SEP2002", "SEP2003", "SEP2004", "SEP2005", "SEP2006",
				"SEP2007", "SEP2008", "SEP2009", "SEP2010", "SEP2011", "SEP2012",
				"SEP2013", "SEP2014", "SEP2015", "SEP2016", "SEP2017", "SEP2018",
				"SEP2019", "SEP2020", "SEP2021", "SEP2022", "SEP2023", "SEP2024",
			},
		},
	},
	apps = {
		center = {
			kind = "ivr",
			user = "center",
			ctimanagers = { "sub1", "sub2", "sub3" },
			config = {
				route_point = "CTIRP_5000",
				ports = { "CTIP_6001", count = 12 },
				agents = { agents = {
					"SEP2001", "SEP2002", "SEP2003", "SEP2004", "SEP2005", "SEP2006",
					"SEP2007", "SEP2008", "SEP2009", "SEP2010", "SEP2011", "SEP2012",
					"SEP2013", "SEP2014", "SEP2015", "SEP2016", "SEP2017", "SEP2018",
					"SEP2019", "SEP2020", "SEP2021", "SEP2022", "SEP2023", "SEP2024",
				} },
				menus = { welcome = { say = "Thank you for calling.", seconds = 1, wait = 1, silence = "agents" } },
			},
		},
	},
}
