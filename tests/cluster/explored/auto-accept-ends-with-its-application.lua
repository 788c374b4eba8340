-- A line accepts calls by itself exactly while an application that asked for that has it open.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { g = { "ccm1" } },
	pools = { p = "g" },
	phones = { { "SEP000000000001", dn = "1001" } },
	ports = { { "CTIP_6001", dn = "6001" } },
	users = { ivr = { application = true, password = "secret", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001" } } },
	parameters = {
		["Provider Open Time"] = 0, ["Provider Open Time Per Device"] = 0,
	},
}
]]
local stays = c:app("stays", { user = "ivr", ctimanagers = { "ccm1" } })

local function accepts()
	local before = mark()
	advance "1s"
	c:phone("1001"):call "6001"
	advance "1s"
	local accepted = seen(stays, "CallStateChanged", { state = "ACCEPTED" }, from(before)) > 0
	c:phone("1001"):hangup()
	advance "1s"
	return accepted
end

local ways_to_leave = {
	function(app) app:provider_close() end,
	function(app) app:close "CTIP_6001" end,
	function(app) app:lineclose("CTIP_6001", "6001") end,
	function(app) app:autoaccept("CTIP_6001", "off") end,
	function(_, name) c:kill("app:" .. name) end,
}

stays:open("CTIP_6001", { media = "dynamic" })
for _, ctimanager in ipairs { "ccm1", "ccm2" } do
	for way, leave in ipairs(ways_to_leave) do
		local name = ctimanager .. "way" .. way
		local app = c:app(name, { user = "ivr", ctimanagers = { ctimanager } })

		app:open("CTIP_6001", { media = "watch", auto_accept = true })
		assert(accepts(), name .. " has asked for auto-accept")
		stays:autoaccept("CTIP_6001", "off")
		assert(accepts(), "an application ends only its own auto-accept, not that of " .. name)
		leave(app, name)
		assert(not accepts(), "auto-accept has outlived " .. name)
	end
end
c:rest({ prove = true })
