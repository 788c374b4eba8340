-- The student prepares a branch office for the loss of its WAN link.
lesson {
	title = "Challenge: prepare the branch",
	chapter = "Challenges",
	clause = "WAN-05",
	text = "Repair the configuration of a branch office, so that it survives the loss of its WAN link.",
	recap = [[A failed WAN link divides the phones into two worlds. Each side needs its own call control,
		and each forward needs a target on the caller's side.]],
}

local c = cluster([[ return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { central = { "ccm1" }, branch = { "ccm1" } },
	pools = { headquarters = "central", branch = "branch" },
	sites = { branch = { nodes = { "ccm3" }, pools = { "branch" } } },
	phones = {
		{ "SEP000000001001", count = 2, dn = "1001", pool = "headquarters" },
		{ "SEP000000002001", count = 2, dn = "2001", pool = "branch" },
	},
} ]], { virtual = true })
local operator, caller = c:phone "1001", c:phone "1002"
local desk, colleague = c:phone "2001", c:phone "2002"
local RINGS = { state = "RingIn" }

local function wait_for_ccm1(m)
	for _, phone in ipairs { desk, colleague } do
		expect(phone, "StationRegisterAck", { node = "ccm1" }, from(m), within "5m")
	end
	settle "30s"
end

step("A weak configuration", [[Phones 2001 and 2002 are at a branch, and use the CallManager on ccm1 at
	headquarters. The nodes ccm2 and ccm3 are spare.

	Watch what happens when the long-distance link between the sites, the WAN, fails.]])
local m = mark()
c:fail_wan "branch"
never(desk, "StationRegisterAck", from(m), within "100s", clause "WAN-05")
callout("2001", "No service. The only CallManager in its group is beyond the failed link.")

step("Your repair", [[The link will be repaired, and you can change two settings.

	In the next WAN failure, the branch's phones must be able to call each other. A call from
	headquarters to 2001 must ring somewhere, using the forward for unregistered phones (CFUR).]])
local fallback = choose("What do the branch's phones use when they lose ccm1?",
	{ "nothing", "ccm2", "ccm3", "the branch's router (SRST)" }, "the branch's router (SRST)")
local forward = choose("Where do calls to 2001 go while it is unregistered?", { "nowhere", "to 2002", "to 1001" }, "to 1001")
m = mark()
c:restore_wan "branch"
wait_for_ccm1(m)
if fallback:find "ccm" then
	c:set_group("branch", "ccm1," .. fallback)
elseif fallback ~= "nothing" then
	c:administer "change pool branch --srst 'Use Default Gateway'"
end
if forward ~= "nowhere" then
	c:administer("change line SEP000000002001 1 --cfur-int " .. forward:match "%d+")
end
m = mark()
c:reset { pool = "branch" }
wait_for_ccm1(m)

step("Test 1: within the branch", "The WAN link fails again. After two minutes, 2002 tries to call 2001.")
m = mark()
c:fail_wan "branch"
advance "2m"
local registered = seen(colleague, "StationRegisterAck", from(m)) > 0
if registered then
	colleague:call "2001"
	advance "2s"
end
goal("The branch's phones can call each other", seen(desk, "StationCallState", RINGS, from(m)) > 0,
	[[The fallback must be on the branch's side of the link: its router, or ccm3. ccm2 is as unreachable
	as ccm1.]],
	{ hint = "The phones had nothing to register with. Look at which side of the failed link each candidate is on." })

step("Test 2: from headquarters", "The link is still down, and phone 1002 at headquarters calls 2001.")
if registered then
	colleague:hangup()
	settle "5s"
end
m = mark()
caller:call "2001"
advance "2s"
goal("A call from headquarters to 2001 rings somewhere", seen(operator, "StationCallState", RINGS, from(m)) > 0,
	[[For headquarters, every phone of the branch is unregistered, including 2002. The forward must lead to
	a phone that it can reach: 1001.]],
	{ hint = "Headquarters sees 2001 as unregistered. Which phones can it still ring?" })
