-- The same node fails in three ways. A crash closes the application's connection, so it fails over
-- at once. After a hang or a power loss it must wait for missed heartbeats. A power loss also makes
-- new connections time out, where a crashed node refuses them.
local c = cluster "three-nodes"

local function connect(name)
	local app = c:app(name, { user = "ivr", ctimanagers = { "ccm1", "ccm2" } })
	expect(app, "ProviderInService", { node = "ccm1" })
	return app
end

local function fails_over_late(app, m)
	never(app, "ProviderOutOfService", from(m), within(scaled "40s"), clause "PWR-02")
	expect(app, "ProviderInService", { node = "ccm2" }, from(m), within(scaled "80s"), clause "PWR-02")
end

local crashed = connect "crashed"
local m = mark()
c:kill "ccm1"
expect(crashed, "ProviderInService", { node = "ccm2" }, from(m), within "2s", clause "CTF-08")
c:start "ccm1"

local hung = connect "hung"
m = mark()
c:freeze "ccm1"
fails_over_late(hung, m)
c:thaw "ccm1"

local dark = connect "dark"
m = mark()
c:power_off "ccm1"
fails_over_late(dark, m)

m = mark()
local late = c:app("late", { user = "ivr", ctimanagers = { "ccm1", "ccm2" }, wait = false })
never(late, "ProviderInService", from(m), within(scaled "10s"), clause "PWR-03")
expect(late, "ProviderInService", { node = "ccm2" }, from(m), within(scaled "20s"), clause "PWR-03")
