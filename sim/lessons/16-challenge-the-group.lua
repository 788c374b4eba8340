-- The student gives a CallManager group the backups that it needs.
lesson {
	title = "Challenge: choose the backups",
	chapter = "Challenges",
	clause = "PHN-02",
	text = "Repair a CallManager group, so that the phones survive two different outages.",
	recap = [[A phone can fail over only to a member of its group that is running and that it can reach.
		Choose backups that do not share one cause of failure, such as a link or a room.]],
}

local c = cluster([[ return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = { office = { "ccm1" } }, pools = { office = "office" },
	sites = { remote = { nodes = { "ccm3", "ccm4" } } },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
} ]], { virtual = true })
local caller, called = c:phone "1001", c:phone "1002"

local function wait_for_ccm1(m)
	for _, phone in ipairs { caller, called } do
		expect(phone, "StationRegisterAck", { node = "ccm1" }, from(m), within "3m")
	end
	settle "30s"
end

-- Whether the phones have found another CallManager since the mark, and can call each other.
local function can_call(m)
	advance "2m"
	if seen(caller, "StationRegisterAck", from(m)) == 0 then
		return false
	end
	caller:call "1002"
	advance "2s"
	return seen(called, "StationCallState", { state = "RingIn" }, from(m)) > 0
end

step("A weak configuration", [[This office has two nodes of its own, and two at a remote site behind a
	long-distance link, the WAN. Yet the phones' group lists only ccm1.

	Watch what happens when the CallManager on ccm1 crashes.]])
local m = mark()
c:kill "ccm1:callmanager"
never(caller, "StationRegisterAck", within "10s", from(m), clause "PHN-02")
callout("1001", "No service. Three nodes are running, but none of them is in the group.")

step("Your repair", [[ccm1 will start again. Add up to two backups to the group; the phones restart to learn
	them. They must then survive two tests:

	First, ccm1 crashes while the WAN is down.

	Second, both of the office's nodes lose power.]])
local NODES = { "none", "ccm2", "ccm3", "ccm4" }
local first = choose("Which node is the first backup?", NODES, "ccm2")
local second = choose("Which node is the second backup?", NODES, "ccm3")
local group = "ccm1"
for _, node in ipairs { first, second } do
	if node ~= "none" and not group:find(node) then
		group = group .. "," .. node
	end
end
m = mark()
c:start "ccm1:callmanager"
wait_for_ccm1(m)
m = mark()
c:set_group("office", group)
c:reset { pool = "office" }
wait_for_ccm1(m)

step("Test 1: no WAN, no ccm1", "The WAN link fails, and the CallManager on ccm1 crashes. Then 1001 tries to call 1002.")
m = mark()
c:fail_wan "remote"
c:kill "ccm1:callmanager"
local called_first = can_call(m)
goal("Calls work without the WAN and ccm1", called_first, [[The phones cannot reach the remote site, so the
	group needs a backup in the office: ccm2.]],
	{ hint = "Which nodes can the phones still reach while the WAN is down?" })

step("Back to normal", "The WAN link and ccm1 are repaired, and the phones return to ccm1.")
m = mark()
if called_first then
	caller:hangup()
end
c:restore_wan "remote"
c:start "ccm1:callmanager"
wait_for_ccm1(m)
callout("1001", "Back on ccm1. The next test can begin.")

step("Test 2: a power failure", "The office's server room, with ccm1 and ccm2, loses power. Then 1001 tries to call 1002.")
m = mark()
c:power_off "ccm1"
c:power_off "ccm2"
goal("Calls work without the office's nodes", can_call(m), [[Nodes in one room can fail together, so the group
	also needs a backup at the remote site: ccm3 or ccm4.]],
	{ hint = "One power failure took down every member of the group." })
