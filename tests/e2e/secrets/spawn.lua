-- A program gets passwords by each route, prints them in several forms, and crashes.
local c = cluster "lab.lua"

c:spawn {
	name = "leaky",
	cmd = { "python3", "leaky.py", "--db-password", "Zq7MarkedOption", "ccm1;login=ivr;passwd=Zq7MarkedJtapi" },
	env = { CRM_SECRET = "Zq7Marked" .. "Variable" },
	user = "ivr",
	wait = false,
}
expect(c, "ServiceFailed", within "60s")
