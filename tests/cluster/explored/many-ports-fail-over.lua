-- libcti reopens at most 256 devices and lines at a time, and must continue until all are open.
local ports = {}
for i = 1, 600 do
	ports[i] = "CTIP_" .. 6000 + i
end
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g1 = { "ccm1", "ccm2" } },
	pools = { p1 = "g1" },
	ports = { { "CTIP_6001", count = 600, pool = "p1", dn = "6001" } },
	users = {
		user1 = { password = "secret", groups = { "Standard CTI Enabled" },
			devices = { "]] .. table.concat(ports, '", "') .. [[" } },
	},
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]])
local app1 = c:app("app1", { user = "user1", ctimanagers = { "ccm1", "ccm2" } })

for _, port in ipairs(ports) do
	app1:open(port)
	expect(app1, "LineInService", { device = port }, within "2s")
end
local m = mark()
c:kill("ccm1:ctimanager")
advance "500ms"
for _, port in ipairs(ports) do
	expect(app1, "LineInService", { device = port }, within "1s", from(m), clause "CTF-03")
end
