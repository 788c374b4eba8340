-- CMF-02, USR-07: two CTIManagers had a phone open and had told ccm2 of their interest, the one by the phone's new group, the other one,
-- later, by the former. ccm2 remembered only the latter group, in which ccm1 was: when it heard that the phone was there, it did not ask
-- for it, and the application that looked for the phone by its new group waited for ever.
local c   = cluster "three-nodes"
local new = c:app("new", { user = "ivr", ctimanagers = { "ccm2" } })
local old = c:app("old", { user = "ivr", ctimanagers = { "ccm3" } })
local sep = "SEP000000000001"

new:open(sep)
old:open(sep)
expect(new, "DeviceInService", { device = sep, node = "ccm1" })
expect(old, "DeviceInService", { device = sep, node = "ccm1" })
c:cut("ccm1:callmanager", "ccm2:callmanager")
c:cut("ccm3:ctimanager", "ccm2:callmanager")
c:set_group("devices", "ccm2")
local m = mark()
c:cut("ccm1:callmanager", "ccm2:ctimanager", { one_way = true })
expect(new, "DeviceOutOfService", { device = sep, cause = "CALLMANAGER_FAILURE" }, within "20s", from(m))
advance "2s"
c:heal("ccm3:ctimanager", "ccm2:callmanager")
advance "5s"
c:heal("ccm1:callmanager", "ccm2:callmanager")
expect(new, "DeviceInService", { device = sep, node = "ccm2" }, from(m), clause "CMF-02 USR-07")
expect(old, "DeviceInService", { device = sep, node = "ccm2" }, from(m))
c:heal("ccm1:callmanager", "ccm2:ctimanager")
