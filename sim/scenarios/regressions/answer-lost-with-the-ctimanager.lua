-- APP-08: the CTIManager of an auto attendant died as a caller was being answered. He was found again at the next one, ringing or
-- connected, and nobody answered or asked him any more.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { all = { "ccm3" } },
	pools = { all = "all" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	route_points = { { "CTIRP_5000", dn = "5000" } },
	ports = { { "CTIP_6001", count = 2, dn = "6001" } },
	users = { aa = { application = true, password = "aa", groups = { "Standard CTI Enabled" },
		devices = { "CTIRP_5000", "CTIP_6001", "CTIP_6002" } } },
	apps = { aa = { kind = "autoattendant", ctimanagers = { "ccm1", "ccm2" }, config = {
		route_point = "CTIRP_5000", ports = { "CTIP_6001", "CTIP_6002" },
		menus = { welcome = { say = "Whom do you want?", seconds = 30, dial = { "1XXX" } } },
	} } },
}
]], { races = true }) -- which events the CTIManager sends before it dies
local aa, a, b = c:app "aa", c:phone "SEP000000000001", c:phone "SEP000000000002"

local function is_asked_after(caller, ctimanager, signal)
	local m = mark()
	c:crash_at(ctimanager, signal)
	caller:call "5000"
	expect(caller, "MediaHeard", { said = "Whom do you want?" }, from(m), clause "APP-08")
end

expect(aa, "Shown", { text = "2 of 2 ports are in service" })
say "The CTIManager fails before the call is answered."
is_asked_after(a, "ccm1:ctimanager", "CallAnswer")
c:start "ccm1:ctimanager"
say "The CTIManager fails before the application learns the caller's media address."
is_asked_after(b, "ccm2:ctimanager", "StartTransmission")
