-- MED-04: two applications had one port open through one CTIManager, each with an address of its own; the voice went to that of
-- the one that was there first, whoever had answered.
local c    = cluster "devices"
local a    = c:phone "SEP000000000001"
local ivr  = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })
local acd  = c:app("acd", { user = "acd", ctimanagers = { "ccm3" } })
for _, app in ipairs { ivr, acd } do
	app:open("CTIP_6001", { media = "dynamic", fixed = "address" })
	expect(app, "LineInService", { device = "CTIP_6001" })
end
local function answered_by(who, other)
	who:media "auto"
	other:media "hand"
	local m = mark()
	a:call "6001"
	expect(who, "NewCall", from(m))
	who:answer "CTIP_6001"
	local ip = expect(who, "StartReception", from(m)).ip
	local heard = expect(a, "MediaStreamStarted", from(m)).from_ip
	a:hangup()
	settle "3s"
	return ip
end
local first, second = answered_by(ivr, acd), answered_by(acd, ivr)
say("ivr listens at " .. tostring(first) .. ", acd at " .. tostring(second))
assert(first ~= second, "MED-04: each has an address of its own")
