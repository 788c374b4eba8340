-- With auto_restart a service that dies is started again, three times in a row, as a service
-- manager does; the fourth time it stays down, and so does one that was stopped in order.
local c = cluster "auto-restart"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm2", "ccm1" } })

ivr:open "CTIP_6001"
expect(ivr, "LineInService", { device = "CTIP_6001", node = "ccm1" })

local m
for time = 1, 3 do
	m = mark()
	c:kill("ccm1", "callmanager")
	expect(ivr, sequence { { "DeviceOutOfService", device = "CTIP_6001", cause = "CALLMANAGER_FAILURE" },
	                       { "DeviceInService", device = "CTIP_6001" } },
	       within "5s", from(m), clause "CMF-01")
	-- It is back, and the port with it.
	expect(c, "SDLLinkISV", { NodeID = "ccm2", RemoteNodeID = 1, RemoteApplicationId = 100 }, from(m), clause "CMF-12")
	settle "20s"
end

m = mark()
c:kill("ccm1", "callmanager")
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, within "5s", from(m), clause "CMF-01")
never(c, "SDLLinkISV", { NodeID = "ccm2", RemoteNodeID = 1, RemoteApplicationId = 100 }, within "70s", from(m))

-- Somebody starts it: it may die three times again.
c:start "ccm1:callmanager"
expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm1" }, clause "CMF-07")
m = mark()
c:kill("ccm1", "callmanager")
expect(c, "SDLLinkISV", { NodeID = "ccm2", RemoteNodeID = 1, RemoteApplicationId = 100 }, from(m), clause "CMF-12")

-- The service manager restarts neither a service that was shut down nor a node that was killed.
settle "20s"
m = mark()
c:term("ccm2", "ctimanager")
expect(ivr, "ProviderOutOfService", from(m))
c:kill "ccm3"
never(c, "SDLLinkISV", { NodeID = "ccm1", RemoteNodeID = 3 }, within "70s", from(m))
