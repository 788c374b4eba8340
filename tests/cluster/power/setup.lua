strict(false) -- the scenarios provoke refusals, and each uses only some of the helpers
local SLOW = { ["Node Boot Time"] = 100, ["CallManager Start Time"] = 40, ["CTIManager Start Time"] = 20 }
local CALLMANAGER = { NodeID = "ccm3", RemoteNodeID = "ccm1", LocalApplicationId = 100, RemoteApplicationId = 100 }
local function connect(c, name, options)
	options = options or {}
	options.user, options.ctimanagers = "ivr", options.ctimanagers or { "ccm1", "ccm2" }
	return c:app(name, options)
end
-- The event comes between these times after the mark.
local function between(actor, name, fields, m, earliest_s, latest_s)
	local event = expect(actor, name, fields, from(m), within(latest_s .. "s"))
	assert(event.took >= 1000 * earliest_s, name .. " after " .. event.took .. " ms")
end
