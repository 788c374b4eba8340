-- Calls to the phones of a branch that cannot be reached. The test sets CASE, FAULT and SIP.
local TOPOLOGY = [[ return {
	nodes = { "ccm1", "ccm2" },
	groups = { main = { "ccm1" }, branch = { "ccm2" } },
	pools = { main = "main", branch = "branch" },
	sites = { branch = { pools = { "branch" } } },
	phones = {
		{ "SEP000000001001", count = 3, dn = "1001", pool = "main" },
		{ "SEPA", dn = "2001", pool = "branch", model = MODEL, cfur = "1002" },
		{ "SEPB", dn = "2002", pool = "branch", model = MODEL, cfna = "1002" },
		{ "SEPC", dn = "2003", pool = "branch", model = MODEL, auto_answer = "headset" },
		{ "SEPD", dn = "2100", pool = "branch", model = MODEL, cfur = "1002" },
		{ "SEPE", dn = "2100", pool = "branch", model = MODEL, cfur = "1002" },
	},
	line_groups = { { "desks", members = { "2003", "1002" }, algorithm = "top_down" } },
	hunt_lists = { { "desks", group = "main", line_groups = { "desks" } } },
	hunt_pilots = { { "7000", hunt_list = "desks" } },
} ]]
local c = cluster((TOPOLOGY:gsub("MODEL", SIP and 8841 or 7960)))
local caller, operator, third = c:phone "1001", c:phone "1002", c:phone "1003"
local RETRIES = SIP and 32 or 22

local function fail()
	local m = mark()
	if FAULT == "unplug" then
		for letter in ("ABCDE"):gmatch "." do c:unplug("SEP" .. letter) end
	elseif FAULT == "cut" then
		c:cut("phones", "ccm2")
	else
		c:fail_wan "branch"
	end
	return m
end

-- The caller hears nothing for that many seconds, and then the operator's phone rings.
local function diverted_after(seconds, m)
	never(caller, "StationStartTone", { tone = "AlertingTone" }, from(m), within(seconds - 1 .. "s"))
	expect(operator, "StationCallState", { state = "RingIn" }, within "2s")
	expect(caller, "StationStartTone", { tone = "AlertingTone" }, from(m), within "1s")
end

local cases = {}

function cases.unregistered()
	local m = fail()
	caller:call "2001"
	diverted_after(RETRIES, m)
	expect(c, "DeviceUnregistered", { DeviceName = "SEPA", Reason = "connectivityError" }, from(m), within "1s")
	assert(seen(c, "DeviceUnregistered", from(m)) == 1, "an idle phone was unregistered")
end

for name, call in pairs { no_answer = { "2002", 12 }, shared = { "2100", RETRIES }, hunt = { "7000", 10 } } do
	cases[name] = function()
		local m = fail()
		caller:call(call[1])
		diverted_after(call[2], m)
	end
end

function cases.reorder()
	local m = fail()
	caller:call "2003"
	expect(caller, "StationStartTone", { tone = "ReorderTone" }, within(RETRIES + 1 .. "s"))
	assert(seen(caller, "StationCallState", { state = "Connected" }, from(m)) == 0)
end

function cases.transfer()
	caller:call "1003"
	expect(third, "StationCallState", { state = "RingIn" }, within "1s")
	third:answer()
	expect(caller, "MediaStreamStarted", within "1s")
	local m = fail()
	third:transfer "2001"
	expect(third, "StationCallState", { state = "Proceed" }, within "1s")
	third:transfer()
	diverted_after(RETRIES, m)
end

function cases.short()
	local m = fail()
	caller:call "2001"
	third:call "2003"
	never(caller, "StationStartTone", { tone = "AlertingTone" }, from(m), within "1s")
	c:clear_faults()
	expect(caller, "StationStartTone", { tone = "AlertingTone" }, from(m), within "1s")
	expect(third, "StationCallState", { state = "Connected" }, from(m), within "1s")
	never(c, "DeviceUnregistered", from(m), within "60s")
end

cases[CASE]()
c:rest()
