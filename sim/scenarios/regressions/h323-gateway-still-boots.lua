-- CAL-07: an H.323 gateway that was just plugged in is not expected to carry calls until it has booted.
local c = cluster([[return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = "g" },
	phones = { { "SEP000000000001", dn = "1001" } },
	gateways = { { "gw", protocol = "H.323" } },
	realistic = true,
}]], { speed = 20, virtual = true })

c:unplug "gw"
c:plug "gw"
c:predicted("SERVICE_WORKS", "faults stay")
c:rest { prove = true }
