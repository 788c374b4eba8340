-- CAL-01: who was transferred to a phone that rang heard nothing if his phone was a SIP phone; others play a ringback tone.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	dial_rules = { office = { "1... 0" } },
	phones = {
		{ "SEP000000000001", dn = "1001", model = 7970, sip = true, dial_rules = "office" },
		{ "SEP000000000002", dn = "1002" },
		{ "SEP000000000003", dn = "1003" },
	},
}
]])
local anna, bert, cleo = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003"

local function transferred()
	local m = mark()
	anna:call "1002"
	expect(bert, "StationCallState", { state = "RingIn" }, from(m))
	bert:answer()
	expect(anna, "MediaStreamStarted", from(m))
	bert:transfer "1003"
	expect(cleo, "StationCallState", { state = "RingIn" }, from(m))
	m = mark()
	bert:transfer()
	expect(anna, "PhoneTone", { tone = "AlertingTone" }, from(m), clause "CAL-01")
end

transferred()
local m = mark()
cleo:answer()
expect(anna, "PhoneTone", { tone = "Silence" }, from(m), clause "CAL-01")
expect(anna, "MediaStreamStarted", from(m), clause "CAL-01")
m = mark()
cleo:hangup()
expect(anna, "SipBye", from(m))

transferred()
m = mark()
anna:hangup()
expect(anna, "PhoneTone", { tone = "Silence" }, from(m), clause "CAL-01")
expect(cleo, "StationCallState", { state = "OnHook" }, from(m), clause "CAL-01")
