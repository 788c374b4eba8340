-- The publisher loses power while the subscribers have all the phones.
lesson {
	title = "The publisher is down",
	chapter = "Network and power failures",
	clause = "REP-03",
	text = "What still works without the node that holds the configuration.",
	recap = [[Calls and registrations do not need the publisher, because each subscriber has a copy of the
		database. Administration does need it, and no subscriber takes over. User features, such as
		forwarding, keep working.]],
}

local c = cluster [[ return {
	nodes = { "pub", "sub1", "sub2" },
	groups = { east = { "sub1" }, west = { "sub2" } }, pools = { east = "east", west = "west" },
	phones = {
		{ "SEP000000000001", count = 2, dn = "1001", pool = "east" },
		{ "SEP000000000011", dn = "2001", pool = "west" },
	},
} ]]
local ada, ben, cleo = c:phone "1001", c:phone "1002", c:phone "2001"
local RINGS = { state = "RingIn" }

step("The cast", [[One node, the publisher pub, holds the configuration database. The other nodes are
	subscribers, and each has a copy of it (replica).

	Phones 1001 and 1002 are registered with sub1, and 2001 with sub2.]])
settle "5s"
callout("pub", "The publisher holds the configuration. It serves no phone here.")

step("The publisher loses power", "The publisher is about to lose power. A few seconds later, 2001 calls 1001.")
local call = ask("What happens to the call?", { "1001 rings", "the call fails, because the number cannot be looked up" })
c:power_off "pub"
advance "5s"
cleo:call "1001"
expect(ada, "StationCallState", RINGS, clause "REP-01")
settle "5s"
reveal(call, "1001 rings", "Each subscriber works from its own copy. Calls and registrations do not need the publisher.",
	{ on = "1001", shows = "rings from 2001" })
callout("1001", "Calls still work. Each subscriber has a copy of the database.")

step("An administrator's change", [[The caller hangs up. With the publisher still down, an administrator
	tries to change a setting of phone 1001. Administration writes directly to the publisher's database, and a
	node's role is fixed at installation.]])
local change = ask("What happens to the change?",
	{ "sub1 becomes the publisher and stores the change", "the change waits for the publisher", "the change is refused" })
cleo:hangup()
expect(ada, "StationCallState", { state = "OnHook" })
expect_refused(function() c:set_line("SEP000000000001", { cfb = "1002" }) end,
	"the publisher pub is down", clause "REP-03")
settle "5s"
reveal(change, "the change is refused", [[No subscriber can take over. With a single writer, the copies never
	disagree, but nobody can change the configuration during the outage.]], { on = "pub", shows = "change refused" })
callout("pub", "The administrator's change is refused. Only the publisher can store it.")

step("A user's change", [[The user of 1001 presses a key on the phone to forward all calls (CFA) to 1002.
	Then 2001 calls 1001 again.

	A key press goes to the phone's own node, not to the publisher. The subscribers can still reach each other.]])
local forward = ask("Which phone rings?",
	{ "1001 rings, because the forward is refused", "1001 rings, because only sub1 knows the forward", "1002 rings" })
ada:forward "1002"
expect(ada, "StationForwardStat", { on = true })
settle "5s"
cleo:call "1001"
expect(ben, "StationCallState", RINGS, clause "REP-04")
settle "5s"
reveal(forward, "1002 rings", [[User features are the exception: any node accepts them and passes them to
	the nodes that it reaches. If two nodes change the same forward, the later change wins.]],
	{ on = "1002", shows = "rings from 2001 forwarded from 1001" })
callout("1002", "The user's forward works. Subscribers accept user features without the publisher.")
