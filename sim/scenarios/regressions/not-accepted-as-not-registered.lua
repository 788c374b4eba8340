-- RTP-09: a call that no application accepted in time was dropped where a forward for the unregistered number was set.
local c = cluster([[
return {
	nodes = { "ccm1" }, groups = { all = { "ccm1" } }, pools = { all = "all" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000002", dn = "1002" } },
	route_points = { { "CTIRP_5000", dn = "5000", cfur = "1002" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" }, devices = { "CTIRP_5000" } } },
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000" })

local m = mark()
anna:call "5000"
expect(ivr, "NewCall", from(m))
expect(bert, "StationCallState", { state = "RingIn" }, within "8s", from(m), clause "RTP-09")
