-- APP-08: a softphone is started while none of its CTIManagers runs. It said nothing at all, and "connecting" for ever. One
-- that had lost them all was "going to the next one", and never said that none was there.
strict(false) -- the second login never gets a response
local c = cluster "softphones"

local function softphone(name)
	return c:app(name, { kind = "softphone", user = "ben", ctimanagers = { "ccm1", "ccm3" }, config = { phone = "SEP000000000002" } })
end

local function has_nobody(desk)
	expect(desk, "Shown", { text = "no CTIManager answers at node 1, node 3; trying again" }, within "8s", clause "APP-08")
end

local first = softphone "first"
expect(first, "Shown", { text = "connected to the CTIManager of node 1" })
c:kill("ccm1", "ctimanager")
c:kill("ccm3", "ctimanager")
has_nobody(first)
has_nobody(softphone "second")
