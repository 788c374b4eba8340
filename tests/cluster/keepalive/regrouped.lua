start()
local m = mark()
c:set_device("SEP000000000001", { pool = "other" })
local app = c:app("watcher", { user = "watcher", ctimanagers = { "ccm4" } })
app:open "SEP000000000001"
expect(app, "DeviceInService", { node = "ccm4" }, after(m), within "5s")
