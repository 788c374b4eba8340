-- What callers may expect of docs/examples/dispatcher.py, which ./app runs. scripts/mutate-drill
-- uses it to decide whether a mutation changes behavior, so it must not use probe.
local c = cluster("three-nodes", { parameters = {
	["Media Tick Interval"] = 60000,
	["CTI New Call Accept Timer"] = 300,
	["Application Heartbeat Minimum Interval"] = 2,
	["Application Heartbeat Maximum Interval"] = 2,
} })
local app = c:spawn { name = "app", cmd = { "./app" }, user = "ivr" }
local phones = {}
for i = 1, 6 do phones[i] = c:phone("100" .. i) end

local function in_service(m)
	expect(app, "LineInService", times(5), within "3m", from(m))
	settle "10s"
end

-- Each of the phones is connected and gets the digit once. No other phone gets one.
local function greeted(m, ...)
	for _, i in ipairs { ... } do
		expect(phones[i], "StationNotifyDtmfTone", { digits = "7" }, within "5s", from(m))
	end
	settle "10s"
	local n = 0
	for _, phone in ipairs(phones) do n = n + seen(phone, "StationNotifyDtmfTone", from(m)) end
	assert(n == select("#", ...), "wrong number of digits")
end

local function call(...)
	for _, i in ipairs { ... } do
		phones[i]:call "5000"
		settle "10s"
	end
end

local function hang_up(...)
	for _, i in ipairs { ... } do phones[i]:hangup() end
	settle "10s"
end

-- Four calls are served, and the fifth waits for the first free port.
local function full_load()
	local m = mark()
	call(1, 2, 3, 4, 5)
	greeted(m, 1, 2, 3, 4)
	hang_up(2)
	greeted(m, 1, 2, 3, 4, 5)
	hang_up(1, 3, 4, 5)
end

expect(app, "LineInService", { dn = "5000" }, within "30s")
full_load()

-- Connected and waiting calls survive a CTIManager, and keep their ports.
call(1, 2, 3, 4, 5)
local m = mark()
c:kill "ccm1:ctimanager"
in_service(m)
greeted(m)
hang_up(1)
greeted(m, 5)
hang_up(2, 3, 4, 5)
c:start "ccm1:ctimanager"
full_load()

-- During an outage, a connected and a waiting caller leave, and a new one arrives.
call(1, 2, 3, 4, 5)
m = mark()
c:freeze "ccm2:ctimanager"
phones[1]:hangup()
phones[5]:hangup()
phones[6]:call "5000"
in_service(m)
greeted(m, 6)
hang_up(2, 3, 4, 6)
c:restart "ccm2:ctimanager"
full_load()

-- The CTIManager fails while a call is on its way to a port, and while one is being answered.
for _, fault in ipairs {
	{ "ccm1:ctimanager", "CtiNewCallNotify", 2 },
	{ "ccm2:ctimanager", "CallAnswer", 1 },
} do
	m = mark()
	c:at(fault[1], fault[2], "kill " .. fault[1], { nth = fault[3] })
	phones[1]:call "5000"
	in_service(m)
	greeted(m, 1)
	hang_up(1)
	c:start(fault[1])
	full_load()
end

-- The CallManager fails with connected and waiting calls, and returns.
call(1, 2, 3, 4, 5)
m = mark()
c:kill "ccm1:callmanager"
in_service(m)
hang_up(1, 2, 3, 4)
for _, phone in ipairs(phones) do expect(phone, "StationRegisterAck", within "3m", from(m)) end
full_load()
m = mark()
c:start "ccm1:callmanager"
in_service(m)
for _, phone in ipairs(phones) do expect(phone, "StationRegisterAck", within "3m", from(m)) end
full_load()
