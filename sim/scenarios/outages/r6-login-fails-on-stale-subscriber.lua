-- Report R6 of docs/internals/sources.md. A contact center lists the subscriber first and the publisher
-- second. After replication breaks, its logins fail, and it never tries the publisher, because the
-- subscriber still answers. They work again when the subscriber is taken off the list by hand.
-- The report does not say what the subscriber had missed; here it is the user's right to use CTI.
local c = cluster [[ return {
	nodes = { "pub", "sub" }, groups = { all = { "sub", "pub" } }, pools = { all = "all" },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { uccx = { application = true, password = "uccx", groups = {}, devices = { "CTIP_6001" } } },
} ]] -- the first login opens the stale copy, and must beat the Directory Login Timer

local broken = mark()
c:break_replication "sub"
c:join_group("uccx", "Standard CTI Enabled")

local both
expect_refused(function() both = c:app("both", { user = "uccx", ctimanagers = { "sub", "pub" } }) end,
	"DIRECTORY_LOGIN_NOT_ALLOWED", clause "REP-05")
never(both, "ProviderInService", within(scaled "15s"), from(broken), clause "REP-05")
assert(seen(c, "SDLLinkOOS", from(broken)) == 0)

local edited = c:app("edited", { user = "uccx", ctimanagers = { "pub" } })
expect(edited, "ProviderInService", { node = "pub" }, clause "REP-05")

c:repair_replication "sub"
advance(scaled "11s")
local restored = c:app("restored", { user = "uccx", ctimanagers = { "sub", "pub" } })
expect(restored, "ProviderInService", { node = "sub" }, clause "REP-02")
