-- Calls come in on a trunk at ccm2, and an application routes them to its port. Its devices are at
-- ccm1 until that node dies.
local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { devices = { "ccm1", "ccm2" } },
	pools = { devices = "devices" },
	route_points = { { "CTIRP_5000", dn = "5000" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001" } },
	sip_trunks = { { "carrier", destinations = { "127.c.0.90" }, significant_digits = 4 } },
	users = {
		ivr = {
			application = true,
			password = "ivr",
			groups = { "Standard CTI Enabled" },
			devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002" },
		},
	},
} ]]
local ivr = c:app("ivr", { ctimanagers = { "ccm2" } })
local far = c:outside("carrier", { nodes = "ccm2", number = "5550100" })

local function route_a_call(port, number)
	far:call "4085555000"
	expect(ivr, "NewCall",
		{ device = "CTIRP_5000", calling = "5550100", called = "5000" })
	ivr:redirect("CTIRP_5000", number)
	expect(ivr, "NewCall", { device = port, calling = "5550100" })
	ivr:answer(port)
	expect(far, "OutsideCall", { state = "Connected", node = "ccm2" })
end

local function in_service(since)
	for _, device in ipairs { "CTIRP_5000", "CTIP_6001", "CTIP_6002" } do
		expect(ivr, "LineInService", { device = device }, from(since))
	end
end

local start = mark()
ivr:open "CTIRP_5000"
ivr:open "CTIP_6001"
ivr:open "CTIP_6002"
in_service(start)
route_a_call("CTIP_6001", "6001")

-- A call that is only offered fails with a status that lets the far end try again.
far:call "4085555000"
expect(ivr, "NewCall", { device = "CTIRP_5000" })
local failure = mark()
c:kill "ccm1"
expect(far, "OutsideCall", { state = "Ended", status = 503 }, within "10s", clause "CAL-03")
in_service(failure)
route_a_call("CTIP_6002", "6002")
