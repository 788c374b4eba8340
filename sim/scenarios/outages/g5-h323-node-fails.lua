-- Reports G2, G4 and G5 of docs/reference/gateways.md. The node of two H.323 calls loses power. New calls wait 15 s
-- for it, and then use the next node. A call drops when its keepalive expires, unless preservation is
-- configured on the gateway and in CallManager.
local c = cluster [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { main = { "ccm1", "ccm2" } },
	pools = { office = "main" },
	phones = { { "SEP000000001001", count = 3, dn = "1001" } },
	gateways = { { "plain", protocol = "H.323" }, { "preserving", protocol = "H.323", preserve = true } },
	parameters = { ["Allow Peer to Preserve H.323 Calls"] = true },
} ]]
local plain = c:gateway "plain"
local lost, kept = c:talk(plain, "1001"), c:talk("preserving", "1002")

c:power_off "ccm1"
never(plain, "GatewayCall", { state = "Ended" }, within "44s", clause "GWY-06")
lost:expect_dropped(within "20s", clause "GWY-06")
kept:expect_preserved(within "5m", clause "GWY-06")

plain:call "1003"
never(plain, "GatewayCall", within "14s", clause "GWY-05")
expect(plain, "GatewayCall", { state = "RingOut", node = "ccm2" }, clause "GWY-05")
