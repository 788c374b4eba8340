-- Reports G1 and G2 of docs/reference/gateways.md. The node of an MGCP gateway loses power. The gateway moves to
-- the next node 30 s after the last response to its keepalives, which it sends every 15 s.
local c = cluster "gateways"
local gateway = c:gateway "hq-gw"

advance "1s" -- past the response that follows the registration
local first = expect(gateway, "GatewayKeepAliveAck", from(mark()), within "16s", clause "GWY-01")
local last = expect(gateway, "GatewayKeepAliveAck", from(mark()), within "16s", clause "GWY-01")
assert(math.abs(last.at - first.at - 15e9) < 1e8, "the keepalives are not 15 s apart")

c:power_off "ccm1"
local left = expect(gateway, "GatewayUnregistered", clause "GWY-01")
assert(left.at - last.at > 29e9, "the gateway has left its node too early")
expect(gateway, "GatewayRegistered", { node = "ccm2" }, clause "GWY-01")
expect(c, "MGCPGatewayGainedComm", { DeviceName = "hq-gw", NodeID = "ccm2" }, within "1s")
