-- A story outlasts its call, and the fault that it met.
local function id(phone)
	return c:why(phone):match "%d+|%d+"
end

call("2001", "912125550100")
says(c:why "2001", "2001 called 912125550100 at 10:00:00", "failed with reorder tone",
	"its partition PSTN was not in the search space Lobby")
hangup "2001"

call("1001", "5000")
local first = id "1001"
says(c:why(first), "rings at 1007", "Forward No Answer of 5000 sent the call to 1007")
c:phone("1007"):answer()
advance "1s"
says(c:why(first), "connects 1001 and 1007", "Audio flows in both directions")
c:phone("1007"):transfer "2001"
advance "1s"
says(c:why(first), "is held by 1007", "No audio flows")
c:phone("2001"):answer()
advance "1s"
c:phone("1007"):transfer()
advance "1s"
c:kill "ccm3"
advance "1s"
hangup "1001"
advance "5s"
local story = says(c:why(first), "ended at", "1007 answered", "1007 transferred the call",
	"due to 'kill ccm3'", "1001 preserved the call", "1001 hung up")
assert(select(2, story:gsub("transferred", "")) == 1, story)
assert(not c:why("1001"):find "called", "only a call that went wrong is told unasked")

c:kill "ccm2"
advance "1s"
call("1001", "1002")
hangup "1001"
c:start "ccm2"
advance "5s"
says(c:why "1001", "SEP000000001002, which was not registered", "due to 'kill ccm2'")
