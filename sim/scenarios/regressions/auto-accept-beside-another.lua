-- USR-02: an application opened a route point with auto-accept while another one had it open: through the same CTIManager that was not heard, and
-- who opened it through another one without asking for it switched it off for all.
local c     = cluster "devices"
local a     = c:phone "SEP000000000001"
local ivr   = c:app("ivr", { ctimanagers = { "ccm1" } })
local first = c:app("first", { user = "acd", ctimanagers = { "ccm1" } })
local last  = c:app("last", { user = "acd", ctimanagers = { "ccm2" } })

local function open(app, options)
	app:open("CTIRP_5000", options)
	expect(app, "LineInService", { device = "CTIRP_5000", dn = "5001" })
end
local function called(state)
	local m = mark()
	a:call "5000"
	expect(ivr, "NewCall", { device = "CTIRP_5000" }, from(m))
	if state == "ACCEPTED" then
		expect(ivr, "CallStateChanged", { state = "ACCEPTED" }, from(m), clause "USR-02")
	else
		never(ivr, "CallStateChanged", { state = "ACCEPTED" }, within "500ms", from(m), clause "USR-02")
	end
	a:hangup()
	expect(ivr, "CallClosed", { device = "CTIRP_5000" }, from(m))
end

open(first, { media = "watch" })
open(ivr, { auto_accept = true })
called "ACCEPTED"
open(last, { media = "watch" })
called "ACCEPTED"

say "An application that is the only one left and did not request auto-accept must accept calls itself."
for _, app in ipairs { first, last, ivr } do
	local m = mark()
	app:close "CTIRP_5000"
	expect(app, "Response", { result = "SUCCESS" }, from(m))
end
open(ivr, {})
called "OFFERING"
