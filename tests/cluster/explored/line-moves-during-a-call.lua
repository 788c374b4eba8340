-- A line that moves to another button stays on its old one until the phone has restarted.
local c = cluster("hot-desks", { virtual = true })
local caller, reception = c:phone "1003", c:phone "1009"

for _, phone in ipairs { c:phone "1001", c:phone "1002" } do -- SCCP and SIP
	c:administer "change deviceprofile 'Alice Desk' --lines 2001"
	phone:login "alice"
	advance "5s"
	c:talk(caller, "2001")
	c:administer "change deviceprofile 'Alice Desk' --lines 2100,2001"
	advance "1s"
	phone:hold()
	advance "1s"
	phone:call "1009"
	reception:wait_for_state("RINGING", clause "EXM-01")
	phone:hangup()
	advance "1s"
	caller:hangup()
	advance "5s"
	c:talk(caller, "2100", clause "EXM-01"):hangup()
	phone:logout()
	advance "5s"
end
