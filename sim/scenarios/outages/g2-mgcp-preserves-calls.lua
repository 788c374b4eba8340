-- Reports G1 and G2 of docs/reference/gateways.md. The CallManager of an MGCP gateway crashes. The connected call
-- is preserved, the ringing one is cleared, and new calls fail until the gateway has registered again.
local c = cluster "gateways"
local gateway = c:gateway "hq-gw"
local call = c:talk(gateway, "5551001")
gateway:call "5551002"
c:phone("1002"):wait_for_state "RINGING"

c:kill "ccm1"
expect(gateway, "GatewayCall", { called = "5551002", state = "Ended" }, within "1s", clause "GWY-02")
c:phone("1003"):wait_for_node "ccm2"
gateway:call "5551003"
expect(gateway, "GatewayCall", { called = "5551003", state = "Ended", cause = "TEMPORARYFAILURE" },
	within "1s", clause "GWY-02")

expect(gateway, "GatewayAuditReq", within "30s", clause "GWY-02")
gateway:wait_for_node "ccm2"
c:talk(gateway, "5551003", clause "GWY-02")
call:expect_preserved(within "5m", clause "GWY-02")
