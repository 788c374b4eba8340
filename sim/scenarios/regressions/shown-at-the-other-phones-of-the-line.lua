-- CAL-01: a phone of a shared line went on showing with whom another one of the line had spoken before a transfer.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { west = { "ccm1", "ccm2" }, east = { "ccm2", "ccm1" } },
	pools = { west = "west", east = "east" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "west" },
		{ "SEP000000000020", dn = "3020", pool = "west" },
		{ "SEP000000000021", dn = "3020", pool = "east" },
	},
}
]])
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"
local one, other = c:phone "SEP000000000020", c:phone "SEP000000000021"

local function talk(caller, call, phone)
	local m = mark()
	call()
	expect(phone, "StationCallState", { state = "RingIn" }, from(m))
	phone:answer()
	expect(phone, "MediaStreamStarted", from(m))
	expect(caller, "MediaStreamStarted", from(m))
end

local m = mark()
talk(one, function() one:call "1001" end, anna)
expect(other, "StationCallInfo", { called_party = "1001" }, from(m), clause "CAL-01")
talk(anna, function() anna:transfer "1002" end, bert)
m = mark()
anna:transfer()
expect(one, "StationCallInfo", { called_party = "1002" }, from(m), clause "CAL-01")
expect(other, "StationCallInfo", { called_party = "1002" }, from(m), clause "CAL-01")
