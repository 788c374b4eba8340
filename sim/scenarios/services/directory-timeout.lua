-- A CTI login waits 5 s for each directory server that is down. With two down, it
-- times out before it tries the third.
local c = cluster [[ return {
	nodes = { "ccm1" },
	directory_servers = { { "west" }, { "east" }, { "central" } },
	users = {
		agent = { password = "secret", groups = { "Standard CTI Enabled" } },
		ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" } },
	},
} ]]

local function log_in(name, user)
	local m = mark()
	local app = c:app(name, { user = user, ctimanagers = { "ccm1" } })
	return expect(app, "ProviderInService", after(m), within "8s", clause "DIR-01").took
end

c:fail_directory "west"
assert(log_in("slow", "agent") >= 5000, "the login did not wait for the first server")

c:fail_directory "east"
expect_refused(function() c:app("late", { user = "agent", ctimanagers = { "ccm1" } }) end,
	"DIRECTORY_LOGIN_TIMEOUT", clause "DIR-01")
log_in("ivr", "ivr")
assert(c:why("agent"):find "central", c:why "agent")

c:restore_directory "west"
log_in("again", "agent")
