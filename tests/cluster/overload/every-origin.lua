-- A node in Code Yellow refuses the new calls of every kind of device. Calls from other nodes still
-- reach its devices, and Code Red restarts it.
local c = cluster(TOPOLOGY, { parameters = { ["Code Yellow Duration"] = 60 } })
local ivr = c:app("ivr", { ctimanagers = { "ccm2" } })
local far = c:outside("carrier", { nodes = "ccm1" })
local outside = c:outside "SEP000000000003"
local devices = { "CTIP_6001", "SEP000000000001", "SEP000000000002" }
for _, device in ipairs(devices) do
	ivr:open(device)
	expect(ivr, "LineInService", { device = device }, within "5s")
end

c:overload("ccm1", "20ms")
never(c, "CodeYellowEntry", within "200ms", clause "OVL-01")
c:overload("ccm1", "21ms")
expect(c, "CodeYellowEntry", within "2s", clause "OVL-01")
c:overload("ccm1", "8ms")
never(c, "CodeYellowExit", within "200ms", clause "OVL-01")

c:phone("1002"):call "2001#"
expect(c:phone "1002", "SipFailure", { status = 503, cause = 42 }, within "2s", clause "OVL-02")
c:phone("1002"):hangup()
far:call "2001"
expect(far, "OutsideCall", { state = "Ended", status = 503 }, within "3s", clause "OVL-02")
-- This peer tries the next node after a 503.
outside:call "2001"
expect(outside, "OutsideCall", { state = "RingOut", node = "ccm2" }, within "3s", clause "OVL-02")
outside:hangup()
for _, device in ipairs(devices) do
	ivr:call(device, "2001") -- the SIP phone has no dial rules, so it first waits for more digits
	expect(ivr, "Response", { result = "RESOURCE_NOT_AVAILABLE" }, within "18s", clause "OVL-02")
end

c:phone("2001"):call "6001"
expect(ivr, "NewCall", { device = "CTIP_6001" }, within "3s", clause "OVL-03")
ivr:answer "CTIP_6001"
expect(ivr, "CallStateChanged", { state = "CONNECTED" }, within "3s", clause "OVL-03")
ivr:consult("CTIP_6001", "1001")
expect(ivr, "Response", { result = "RESOURCE_NOT_AVAILABLE" }, within "3s", clause "OVL-02")
ivr:drop "CTIP_6001"

local waiting = mark()
expect(c, "CodeRedEntry", { NodeID = "ccm1", CodeYellowDuration = "60",
	NumberofCallsRejectedDuetoCallThrottling = "7", TotalCodeYellowEntry = "1",
	TotalCodeYellowExit = "0" }, within "61s", clause "OVL-05")
expect(c, "CallManagerOnline", { NodeID = "ccm1" }, within "61s", from(waiting), clause "OVL-05")
expect(c:phone "1001", "StationRegisterAck", { node = "ccm1" }, from(waiting))
c:phone("1001"):call "2001"
expect(c:phone "2001", "StationCallState", { state = "RingIn" }, within "3s", clause "OVL-05")
