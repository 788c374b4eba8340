-- A branch has its own node, but the only directory server is at the main site. While the WAN is down,
-- end users cannot log in at the branch, unless it gets a directory server of its own.
local c = cluster [[ return {
	nodes = { "hq", "far" }, groups = { all = { "hq", "far" } }, pools = { all = "all" },
	sites = { branch = { nodes = { "far" }, apps = { "first", "second", "third" } } },
	directory_servers = { { "ldap1" } },
	users = { agent = { password = "secret", groups = { "Standard CTI Enabled" } } },
} ]]
local function log_in(name, node) return c:app(name, { user = "agent", ctimanagers = { node } }) end

c:fail_wan "branch"
expect_refused(function() log_in("first", "far") end, "DIRECTORY_LOGIN_TIMEOUT", clause "DIR-02")
expect(log_in("central", "hq"), "ProviderInService", clause "DIR-01")

c:restore_wan "branch"
expect(log_in("second", "far"), "ProviderInService", clause "DIR-01")

c:administer "add directoryserver ldap2 --site branch"
c:fail_wan "branch"
expect(log_in("third", "far"), "ProviderInService", clause "DIR-01")
