-- The lines of a profile stay out of service until the phone can restart. Its CallManager may not
-- know what delays that.
strict(false) -- random actions can be refused
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { main = { "ccm1" } },
	pools = { office = "main" },
	phones = {
		{ "SCCP", dn = "1001", extension_mobility = true },
		{ "SIP", dn = "1002", extension_mobility = true, model = 7961, sip = true },
	},
	numbers = { { "2001" } },
	device_profiles = { { "Alice Desk", lines = { "2001" }, users = { "alice" } } },
	login_services = { { "Login", nodes = { "ccm2" } } },
	users = {
		alice = { password = false },
		crm = { password = "crm", groups = { "Standard CTI Enabled" }, devices = { "SCCP", "SIP" } },
	},
} ]], { virtual = true })

local function login_waits(name)
	local crm = c:app("crm_" .. name, { user = "crm", ctimanagers = { "ccm1" }, extended = true })
	local m, line = mark(), { device = name, dn = "2001" }
	c:phone(name):login "alice"
	crm:open(name)
	expect(crm, "LineOutOfService", line, within "2s", from(m), clause "EXM-21")
	never(crm, "LineInService", line, within "5s", from(m), clause "EXM-21")
	c:rest({ prove = true }) -- checks the deadlines, and ends calls and faults
	expect(crm, "LineInService", line, within "60s", from(m), clause "EXM-21")
	c:phone(name):logout()
	advance "60s"
end

say "A SIP phone plays busy tone after the CallManager has ended the call."
c:phone("SIP"):call "1002"
advance "1s"
login_waits "SIP"

say "The request to restart does not arrive."
c:cut("ccm1", "phones")
login_waits "SCCP"
