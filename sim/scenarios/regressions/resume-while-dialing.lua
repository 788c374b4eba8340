-- CAL-02: a SIP phone that resumes a held call abandons the number that it was collecting. It used to send that number
-- when the interdigit timer expired, which put the call on hold again.
local c = cluster [[
return {
	nodes = { "ccm1" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = {
		{ "SEP000000000001", dn = "1001", sip = true, model = 7911 },
		{ "SEP000000000002", count = 2, dn = "1002" },
	},
	users = { user1 = { application = true, password = "secret", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
}
]]
local app, phone, other = c:app("app", { user = "user1", ctimanagers = { "ccm1" } }), c:phone "1001", c:phone "1003"

app:open "SEP000000000001"
c:talk("1002", "1001")
for _, resume in ipairs { function() phone:resume() end, function() app:retrieve "SEP000000000001" end } do
	phone:hold()
	phone:wait_for_state "ONHOLD"
	phone:offhook()
	phone:dial "1003"
	resume()
	advance "20s"
	phone:wait_for_state "CONNECTED"
	other:wait_for_state "IDLE"
end
c:rest({ prove = true })
