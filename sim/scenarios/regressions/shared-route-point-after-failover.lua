-- Two applications share a route point that fails over. When one closes it, the other's media
-- registration must be in effect at the new CallManager.
local c    = cluster "two-groups"
local anna = c:phone "SEP000000000011"
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })
local acd  = c:app("acd", { user = "acd", ctimanagers = { "ccm3" } })

ivr:open "CTIRP_5000"
acd:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" }, clause "MED-05")
expect(acd, "LineInService", { device = "CTIRP_5000" }, clause "MED-05")
local k = mark()
c:kill("ccm1", "callmanager")
expect(ivr, "LineInService", { node = "ccm2" }, from(k))
expect(acd, "LineInService", { node = "ccm2" }, from(k))
acd:close "CTIRP_5000"
local m = mark()
anna:call "5000"
expect(ivr, "NewCall", from(m))
ivr:answer "CTIRP_5000"
expect(anna, "MediaStreamStarted", from(m), clause "MED-03")
