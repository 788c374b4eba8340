-- While devices recover from the failure of their CallManager something else fails, at a given signal of the recovery itself. Each
-- case is a section; whatever strikes, every device is in service in the end, told in order, at the best member that is left, and
-- at home when all is mended.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3", "ccm4" },
	groups = { three = { "ccm1", "ccm2", "ccm3" }, far = { "ccm4" } },
	pools = { three = "three", far = "far" },
	phones = { { "SEP000000000001", dn = "1001", pool = "three" }, { "SEP000000000002", dn = "1002", pool = "far" } },
	ports = { { "CTIP_6001", dn = "6001", pool = "three" }, { "CTIP_6002", dn = "6002", pool = "three" } },
	route_points = { { "CTIRP_5000", dn = "5000", pool = "three" } },
	users = { ivr = { application = true, password = "ivr", groups = { "Standard CTI Enabled" },
		devices = { "CTIP_6001", "CTIP_6002", "CTIRP_5000", "SEP000000000001" } } },
}
]], { races = true }) -- how far each device has come when the second fault strikes
local ivr   = c:app("ivr", { user = "ivr", ctimanagers = { "ccm4", "ccm3" } })
local ports = { "CTIP_6001", "CTIP_6002", "CTIRP_5000" }
local phone = "SEP000000000001"
local first, second, cti = "ccm1:callmanager", "ccm2:callmanager", "ccm4:ctimanager"

local m = mark()
for _, device in ipairs(ports) do
	ivr:open(device)
end
ivr:open(phone)
for _, device in ipairs { "CTIP_6001", "CTIP_6002", "CTIRP_5000", phone } do
	expect(ivr, "LineInService", { device = device, node = "ccm1" }, from(m), clause "CMF-01")
end

-- Where who meets which signal, what strikes there; down: what is then down beside ccm1; at: where devices are in the end.
local cases = {
	{ "the next CallManager fails as the open request is sent", cti, "CtiDeviceOpenDeviceReq", "kill " .. second, { moment = "before_sent" } },
	{ "the next CallManager fails when it receives the request", second, "CtiDeviceOpenDeviceReq", "kill " .. second },
	{ "the next CallManager fails after it responds", second, "CtiDeviceOpenDeviceRes", "kill " .. second, { moment = "after_sent" } },
	{ "the next CallManager fails at its third device", second, "CtiDeviceOpenDeviceReq", "kill " .. second, { nth = 3 } },
	{ "the next CallManager fails while lines are opened", second, "CtiLineOpenLineReq", "kill " .. second },
	{ "the next CallManager fails after it opens a line", cti, "CtiLineOpenLineRes", "kill " .. second },
	{ "the next CallManager fails while it announces numbers", "ccm3:callmanager", "DaRegisterInd", "kill " .. second },
	{ "the next CallManager shuts down as the request is sent", cti, "CtiDeviceOpenDeviceReq", "term " .. second, { moment = "before_sent" } },
	{ "the link to the next CallManager breaks as it responds", cti, "CtiDeviceOpenDeviceRes", "drop_link ccm4:ctimanager " .. second,
	  link = true },
	{ "the link to the next CallManager is slow", cti, "CmOpenTurn", "slow ccm4:ctimanager " .. second .. " 200ms", slow = true },
	{ "the database is locked during the failover", cti, "SdlLinkOutOfService", "lock_database", database = true },
	{ "the disk is full during the failover", cti, "SdlLinkOutOfService", "fill_disk", disk = true },
	{ "the CTIManager fails as it opens the first device", cti, "CtiDeviceOpenDeviceRes", "kill " .. cti, ctimanager = true },
	{ "the CTIManager restarts when it detects the failure", cti, "SdlLinkOutOfService", "restart " .. cti, again = true },
	{ "the failed CallManager is starting when the next one fails", cti, "CtiDeviceOpenDeviceRes", "start " .. first, back = true },
}

local function arrives(m, device, node, why)
	expect(ivr, sequence { { "DeviceOutOfService", device = device }, { "DeviceInService", device = device, node = node },
	                       { "LineInService", device = device, node = node } }, from(m), clause(why))
end

for _, case in ipairs(cases) do
	say(case[1])
	local lost = not (case.link or case.slow or case.database or case.disk or case.ctimanager or case.again)
	local m = mark()
	c:at(case[2], case[3], case[4], case[5] or {})
	c:kill(first)
	if case.back then
		expect(ivr, "DeviceOutOfService", { device = "CTIP_6001" }, from(m))
		expect(ivr, "DeviceInService", { device = "CTIP_6001", node = "ccm2" }, from(m))
		c:kill(second)
		lost = true
	end
	for _, device in ipairs(ports) do
		-- With the failed one back, the best member that is left is that one.
		arrives(m, device, case.back and "ccm1" or lost and "ccm3" or "ccm2", "CMF-01 CMF-06 CMF-10")
	end
	-- A phone cannot register with a database that is locked; it tries again.
	if not case.back and not case.database then
		expect(ivr, "DeviceInService", { device = phone, node = lost and "ccm3" or "ccm2" }, from(m), clause "CMF-02")
	end
	if not (case.ctimanager or case.again) then
		never(ivr, "ProviderOutOfService", within "50ms", from(m), clause "CMF-04")
	end
	never(ivr, "DeviceClosed", within "50ms", from(m), clause "CMF-11")

	if case.slow then
		c:slow(cti, second, "0")
	end
	if case.database then
		c:unlock_database()
	end
	if case.disk then
		c:free_disk()
	end
	if case.ctimanager then
		c:start(cti)
	end
	if case.ctimanager or case.again then
		m = mark()
		c:restart "ccm3:ctimanager" -- the backup, so that the application goes back
		expect(ivr, "ProviderInService", { node = "ccm4" }, within "5s", from(m), clause "CTF-06")
		for _, device in ipairs { "CTIP_6001", "CTIP_6002", "CTIRP_5000", phone } do
			expect(ivr, "LineInService", { device = device }, within "10s", from(m), clause "CTF-03")
		end
	end
	if lost then
		c:start(second)
	end
	if not case.back then
		m = mark()
		c:start(first)
		for _, device in ipairs(ports) do
			expect(ivr, sequence { { "DeviceOutOfService", device = device, cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
			                       { "DeviceInService", device = device, node = "ccm1" } },
			       from(m), clause "CMF-07")
		end
	end
	expect(ivr, "LineInService", { device = phone, node = "ccm1" }, from(m), clause "CMF-15")
	settle "10s"
end
