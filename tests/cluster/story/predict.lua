-- A prediction follows a call to its end, or says how far it went.
local function predict(number, caller, outcome, followed, ...)
	local answer = c:explain(number, { from = caller })
	local story = answer.story
	says(table.concat(answer.says, " "), ...)
	assert(story.outcome == outcome and story.followed == followed, answer.says[1])
	assert(story.partial == (followed ~= "end"), answer.says[1])
	assert(story.partial == (answer.says[1]:find "followed only" ~= nil), answer.says[1])
	return story
end

local story = predict("8100", "1001", "offered", "end", "leave through the gateway gw as 8100")
assert(story.gateway == "gw" and story.audio == "both")
assert(predict("1007", "gw", "offered", "end").answered_by == "SEP000000001007")
predict("07", "spare", "offered", "callmanager", "does not simulate the caller")

-- The gateway has one channel.
c:talk("1001", "8100")
assert(not predict("8101", "2001", "failed", "end", "cause 34", "has no free channel").gateway)
predict("1007", "gw", "failed", "end", "before it reaches a CallManager", "has no free channel")
assert(not try("8101", "1001", "first hangs up"):find "Now:")
c:phone("1001"):wait_for_state "CONNECTED"

local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm1" } })
ivr:open "CTIRP_5000"
advance "1s"
predict("8101", "5000", "unknown", "callmanager", "may fail", "has no free channel")
hangup "1001"
predict("5000", "1001", "offered", "application", "would be offered to 5000;")
c:freeze "app:ivr"
predict("5000", "1001", "offered", "end", "would be offered to 1007 after 4")
c:thaw "app:ivr"

c:outside("main", { respond = "trying" })
c:outside "spare"
assert(predict("912125550100", "1001", "offered", "end").gateway == "spare")

c:talk("1001", "1007")
c:phone("1001"):park()
advance "1s"
c:phone("1007"):hold()
advance "1s"
predict("8800", "2001", "offered", "end", "retrieve the call with 1007, and be put on hold")
c:phone("1007"):resume()
advance "1s"
hangup "1007"

-- The CallManager has not noticed these faults.
c:phone("1007"):unplug()
predict("7001", "1001", "offered", "end", "would be offered to 2002 after", "is unplugged")
predict("1007", "5000", "unknown", "callmanager", "is unplugged")
predict("1001", "1007", "failed", "end", "because the caller is out of service")
c:unplug "gw"
advance "5m"
predict("8100", "1001", "failed", "end", "gw is unplugged")
c:fail_wan "branch"
c:phone("3001"):wait_for_node("branch:srst", within "2m")
predict("3001", "1001", "failed", "end", "SRST fallback")
