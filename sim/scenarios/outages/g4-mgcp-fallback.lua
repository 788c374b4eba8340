-- Report G4 of docs/reference/gateways.md. A branch loses its WAN link, and its MGCP gateways fall back to the
-- router. Analog and CAS calls survive. ISDN calls drop, and drop again when the link returns.
local c = cluster [[ return {
	nodes = { "ccm1" },
	groups = { main = { "ccm1" } },
	pools = { branch = "main" },
	sites = { branch = { pools = { { "branch", srst = true } } } },
	phones = { { "SEP000000002001", count = 4, dn = "2001" } },
	gateways = {
		{ "S0/SU0/DS1-0@branch", protocol = "MGCP", srst_patterns = { "9.XXXXXXX" } },
		{ "S0/SU0/DS1-1@branch", protocol = "MGCP", circuit = "cas", srst_patterns = { "8.XXXX" } },
		{ "AALN/S0/SU1/0@branch", protocol = "MGCP", srst_patterns = { "911" } },
	},
} ]]
local pri, analog = c:gateway "S0/SU0/DS1-0@branch", c:gateway "AALN/S0/SU1/0@branch"
local on_pri, on_analog = c:talk(pri, "2001"), c:talk(analog, "2002")
local on_cas = c:talk("S0/SU0/DS1-1@branch", "2003")

c:fail_wan "branch"
pri:wait_for_node("branch:srst", within "31s", clause "GWY-04")
on_pri:expect_dropped(within "1m", clause "GWY-04")
on_analog:expect_preserved(within "2m", clause "GWY-04")
on_cas:expect_preserved(within "1s", clause "GWY-04")

c:talk("2001", "95550123", clause "GWY-07")
c:talk("2004", "911", clause "GWY-07")
c:restore_wan "branch"
expect(pri, "GatewayCall", { called = "5550123", state = "Ended", cause = "TEMPORARYFAILURE" },
	clause "GWY-04")
never(analog, "GatewayCall", { state = "Ended" }, within "5m", clause "GWY-04")
analog:wait_for_node "ccm1"
