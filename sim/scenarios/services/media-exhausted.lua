-- Calls that get no resource: in a split, the phones' node forgets those that are registered across it.
local c = cluster("media", { virtual = true })
local a, b, required = c:phone "1001", c:phone "1002", c:phone "1003"
local function tells(phone, words) return c:why(phone):gsub("%s+", " "):find(words, 1, true) end

-- MTP_pub has room for one call.
local first = c:talk(a, required)
local second = c:talk(b, c:phone "1004")
eventually(function() return tells(a, "MTP_pub") and tells(b, "MTP_sub") end, within "1s", clause "MRS-03")
first:hangup()
second:hangup()
settle "2s"

local m = mark()
c:cut("ccm2:callmanager", "ccm3:callmanager")
expect(c, "SDLLinkOOS", { NodeID = "ccm2" }, within "60s", from(m))

c:talk(a, required, clause "MRS-06")
expect(c, "MediaResourceListExhausted", { MediaResourceListName = "all" }, within "1s", from(m), clause "MRS-02")
expect_refused(function() a:hold() end, "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE", clause "MRS-06")
assert(tells(a, "could not be held"))

-- A conference gets no bridge either.
c:talk(b, c:phone "2001")
b:conference "2002"
c:phone("2002"):wait_for_state "RINGING"
c:phone("2002"):answer()
c:phone("2002"):wait_for_state "CONNECTED"
expect_refused(function() b:conference() end, "NO_CONFERENCE_BRIDGE", clause "MRS-02")
expect(c, "MediaResourceListExhausted", { MediaResourceType = "conference bridge" }, from(m),
	clause "MRS-02")
