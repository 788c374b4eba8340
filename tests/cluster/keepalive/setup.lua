-- Four SCCP phones (1001...) and four SIP phones (2001...) whose group is ccm1, ccm2, ccm3, and a
-- phone (3001) that is always on ccm4.
strict(false) -- the scenarios provoke refusals, and each uses only some of the helpers
local c, sccp, sip, other

local function start(options)
	c = cluster([[ return {
		nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
		groups = { main = { "ccm1", "ccm2", "ccm3" }, other = { "ccm4" } },
		pools = { main = "main", other = "other" },
		phones = {
			{ "SEP000000000001", count = 4, dn = "1001", pool = "main", cfur = "3001" },
			{ "SEP000000000011", count = 4, dn = "2001", pool = "main", model = 7961, sip = true },
			{ "SEP000000000021", dn = "3001", pool = "other" },
		},
		users = { watcher = { application = true, password = "watcher",
			groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } } },
	} ]], options)
	sccp, sip, other = {}, {}, c:phone "3001"
	for i = 1, 4 do
		sccp[i], sip[i] = c:phone("100" .. i), c:phone("200" .. i)
	end
end

-- Every phone of the list first registers with that node between `low` and `high` seconds after the
-- mark. Returns the times in ms, sorted.
local function move(phones, node, m, low, high)
	local times = {}
	for i, phone in ipairs(phones) do
		local name = (phones == sip or phone == sip[1]) and "SipRegisterOk" or "StationRegisterAck"
		times[i] = expect(phone, name, { node = node }, after(m), within(high .. "s")).took
		assert(times[i] >= low * 1000, ("a phone reached %s after %s ms"):format(node, times[i]))
	end
	table.sort(times)
	return times
end

local function watch()
	local app = c:app("watcher", { user = "watcher", ctimanagers = { "ccm4" } })
	app:open "SEP000000000001"
	expect(app, "DeviceInService", { node = "ccm1" }, within "5s")
	return app
end
