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

-- `limit` is when a CallManager gives a silent phone up, and `boot` the Station Boot Time.
local function unplug_and_plug(limit, boot)
	local app = watch()
	sccp[1]:call "2001"
	expect(sip[1], "SipInvite", within "1s")
	sip[1]:answer()
	expect(sip[1], "MediaStreamStarted", within "1s")
	local m = mark()
	c:unplug "1001"
	expect(sip[1], "MediaStreamStopped", { reason = "MEDIA_SILENCE" }, from(m), within "3s")
	expect_refused(function() sccp[1]:call "3001" end, "unplugged")
	local gone = expect(app, "DeviceOutOfService", { cause = "DEVICE_FAILURE" }, after(m), within(limit .. "s"))
	assert(gone.took >= (limit - 30) * 1000)
	expect(sip[1], "SipBye", from(m), within "10s")
	sccp[2]:call "1001"
	expect(other, "StationCallState", { state = "RingIn" }, within "1s")
	sccp[2]:hangup()

	c:restart "phones"
	never(sccp[1], "StationRegisterAck", from(m), within "70s")
	m = mark()
	sccp[1]:plug()
	move({ sccp[1] }, "ccm1", m, boot, boot + 1)
	expect(app, "DeviceInService", from(m), within "1s")

	-- It returns before its CallManager has missed it.
	m = mark()
	sip[1]:unplug()
	c:plug "SEP000000000011"
	move({ sip[1] }, "ccm1", m, boot, boot + 1)
	c:unplug "1003"
	c:rest({ prove = true })
end
