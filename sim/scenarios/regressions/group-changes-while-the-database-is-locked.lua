-- CMF-02, USR-07: a phone was reset into another group while the database was locked. The CTIManager that had it open could not read the
-- new group, took the old one for good, and never asked again when the database could be read.
local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm2" } })
local sep = "SEP000000000001"

ivr:open(sep)
expect(ivr, "DeviceInService", { device = sep, node = "ccm1" })
local m = mark()
c:set_group("devices", "ccm3")
c:lock_database()
c:reset(sep, { restart = true })
expect(ivr, "DeviceOutOfService", { device = sep, cause = "DEVICE_UNREGISTERED" }, from(m))
advance "100ms"
c:unlock_database()
expect(ivr, "DeviceInService", { device = sep, node = "ccm3" }, within "60s", from(m), clause "CMF-02 USR-07")
