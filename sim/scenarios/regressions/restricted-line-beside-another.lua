-- USR-06: a line was restricted while an application had it open. Others who opened the device through the same CTIManager got the line all the
-- same, through another CTIManager they did not.
local c     = cluster "devices"
local ivr   = c:app("ivr", { ctimanagers = { "ccm1" } })
local here  = c:app("here", { user = "acd", ctimanagers = { "ccm1" } })
local there = c:app("there", { user = "acd", ctimanagers = { "ccm2" } })

ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000", dn = "5001" })
c:administer "change line CTIRP_5000 2 --allowcticontrolflag f"
advance "2s"
for _, app in ipairs { there, here } do
	local m = mark()
	app:open("CTIRP_5000", { media = "watch" })
	expect(app, "LineInService", { device = "CTIRP_5000", dn = "5000" }, from(m))
	expect(app, "Response", { result = "LINE_RESTRICTED" }, from(m), clause "USR-06")
	never(app, "LineInService", { dn = "5001" }, within "100ms", from(m), clause "USR-06")
end
