-- Where a call went, compared with what the gateway or the far end reports.
local number = "912125550100"
local function story_of(call) return c:explain(call.story.call).story end

local m = mark()
local out = c:talk("1001", "8100", { gateway = c:gateway "gw", sent = 8100 })
local got = expect(c:gateway "gw", "GatewayCall", { state = "Connected" }, from(m), within "1s")
local s = out.story
assert(s.gateway == "gw" and s.sent == got.called and s.sent_calling == got.calling)
assert(s.outcome == "answered" and s.answered_by == "gw" and s.audio == "both")

-- The gateway is full.
call("1007", "8101")
s = c:explain("1007").story
assert(s.outcome == "failed" and s.cause == 34 and not (s.gateway or s.sent or s.answered_by))
hangup "1007"
out:hangup()
advance "1s"
s = story_of(out)
assert(s.outcome == "ended" and s.gateway == "gw" and not s.audio)
assert(out.story.outcome == "answered")

-- The first trunk refuses the call, and the second takes it.
c:outside("main", { respond = "503" })
local spare = c:outside("spare", { respond = "answer" })
m = mark()
out = c:talk("1001", number, { gateway = "spare" })
got = expect(spare, "OutsideCall", { state = "Connected" }, from(m), within "1s")
assert(out.story.sent == got.called and out.story.sent_calling == got.party)
assert(got.called ~= number)
out:hangup()
advance "1s"
c:outside("spare", { respond = "503" })
call("1001", number)
s = c:explain("1001").story
assert(s.outcome == "failed" and not s.gateway)
hangup "1001"

-- A call that comes in through a gateway has not left through it.
local inside = c:talk("gw", "1007")
s = inside.story
assert(not s.gateway and s.answered_by == "SEP000000001007" and s.answered_line == "1007")
inside:hangup()

-- After a transfer, the call is where its new party is.
inside = c:talk("1001", "1007")
for _, keys in ipairs { { "8123" }, {} } do
	c:phone("1007"):transfer(table.unpack(keys))
	advance "1s"
end
s = story_of(inside)
assert(s.gateway == "gw" and s.sent == "8123" and s.answered_by == "gw" and s.audio == "both")
inside:hangup()

local answer = c:explain("4999", { from = "1001" })
assert(answer.story.outcome == "failed" and answer.story.steps[1].kind == "NO_MATCH")
advance "1s"
s = c:explain("8100", { from = "1001" }).story
assert(s.partial == false and s.followed == "end" and s.gateway == "gw" and s.sent == "8100")
assert(c:explain("1002").node == "ccm2" and #c:explain("1002").says > 0)
assert(#c:cdr() == 0 and select("#", c:why "1002") == 1)
