-- The directory fails, and nothing seems wrong until a CTIManager fails too. The server application
-- fails over; the agent's application, which logs in as an end user, cannot.
local c = cluster [[ return {
	nodes = { "ccm1", { "ccm2", webdialer = true } }, groups = { all = { "ccm2" } }, pools = { all = "all" },
	directory_servers = { { "ldap1" }, { "ldap2" }, { "ldap3" } },
	users = {
		agent = { password = "secret", groups = { "Standard CTI Enabled" } },
		ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" } },
	},
	parameters = { ["Maximum Failed Logins"] = 1, ["Failed Login Timer"] = 3600 },
} ]]
local both = { "ccm1", "ccm2" }

c:fail_directory "ldap1"
local agent = c:app("agent", { user = "agent", ctimanagers = both })
expect(agent, "ProviderInService", { node = "ccm1" }, clause "DIR-01")

local m = mark()
c:fail_directory()
local ivr = c:app("ivr", { user = "ivr", ctimanagers = both })
expect(ivr, "ProviderInService", { node = "ccm1" }, clause "DIR-03")
expect_refused(function() c:app("late", { user = "agent", ctimanagers = { "ccm1" } }) end,
	"DIRECTORY_LOGIN_TIMEOUT", clause "DIR-02")
local web = c:app "ccm2:webdialer"
web:make_call("agent", "secret", "1001")
expect(web, "WebdialerAnswer", { code = 4 }, clause "DIR-02")
never(agent, "ProviderOutOfService", within(scaled "10s"), from(m), clause "DIR-04")

m = mark()
c:kill("ccm1", "ctimanager")
expect(ivr, "ProviderInService", { node = "ccm2" }, within "5s", clause "DIR-03")
expect(c, "LDAPServerUnreachable", { LoginUserId = "agent" }, from(m), clause "DIR-02")
never(agent, "ProviderInService", within(scaled "25s"), from(m), clause "DIR-04")

-- One wrong password would have locked the user out.
c:restore_directory "ldap2"
expect(agent, "ProviderInService", { node = "ccm2" }, clause "DIR-04")
