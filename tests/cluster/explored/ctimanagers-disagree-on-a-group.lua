-- One CTIManager has missed a change to the order of a group. A route point that is open at both
-- must settle on one CallManager, and must still fail over and rehome afterwards.
local c = cluster [[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { g = { "ccm1", "ccm2" } },
	pools = { p = "g" },
	route_points = { { "CTIRP_5000", pool = "p", dn = "5000" } },
	users = {
		user = { password = "secret", groups = { "Standard CTI Enabled" }, devices = { "CTIRP_5000" } },
	},
} ]]
local stale = c:app("stale", { user = "user", ctimanagers = { "ccm3" } })
local current = c:app("current", { user = "user", ctimanagers = { "ccm1" } })

local function settles_on(node)
	advance "5s"
	never(stale, "DeviceOutOfService", within "10s", from(mark())) -- nowarn
	assert(c:node "CTIRP_5000" == node)
end

stale:open "CTIRP_5000"
settles_on "ccm1"
c:break_replication "ccm3"
c:set_group("g", "ccm2,ccm1")
advance "3s"
current:open "CTIRP_5000"
settles_on "ccm2"
c:kill "ccm2:callmanager"
settles_on "ccm1"
c:start "ccm2:callmanager"
settles_on "ccm2"
c:rest()
