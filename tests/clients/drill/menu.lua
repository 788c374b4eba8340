-- What callers may expect of docs/examples/menu.c, which ./app runs. scripts/mutate-drill uses it
-- to decide whether a mutation changes behavior, so it must not use probe.
local c = cluster("three-nodes", { parameters = {
	["Media Tick Interval"] = 60000,
	["CTI New Call Accept Timer"] = 300,
	["Application Heartbeat Minimum Interval"] = 2,
	["Application Heartbeat Maximum Interval"] = 2,
} })
local app = c:spawn { name = "app", cmd = { "./app" }, user = "ivr" }
local a, b, third = c:phone "1001", c:phone "1002", c:phone "1005"
local sales, support = c:phone "1003", c:phone "1004"

local function in_service(m)
	expect(app, "LineInService", times(2), within "3m", from(m))
	settle "10s"
end

local function connected(phone, m)
	expect(phone, "StationCallState", { state = "Connected" }, within "5s", from(m))
	settle "10s"
end

local function call(phone, number)
	local m = mark()
	phone:call(number)
	connected(phone, m)
end

local function rings(callee, caller, m)
	expect(callee, "StationCallState", { state = "RingIn" }, within "5s", from(m))
	caller:hangup()
	settle "10s"
end

local function choose(phone, digits, callee)
	local m = mark()
	phone:dial(digits)
	rings(callee, phone, m)
end

local function turned_away(number)
	local m = mark()
	third:call(number)
	settle "10s"
	assert(seen(third, "StationCallState", { state = "Connected" }, from(m)) == 0, "answered")
	third:hangup()
end

local function full_load()
	call(a, "6001")
	call(b, "6002")
	turned_away "6001"
	choose(a, "03", sales)
	choose(b, "04", support)
end

expect(app, "LineInService", times(2), within "30s")
full_load()

-- Callers keep their ports and their places in the menu.
call(a, "6001")
call(b, "6002")
a:dial "0"
settle "10s"
local m = mark()
c:kill "ccm1:ctimanager"
in_service(m)
turned_away "6002"
choose(a, "3", sales)
choose(b, "04", support)
c:start "ccm1:ctimanager"
full_load()

-- During an outage, both callers leave, and a new one arrives at one of the ports.
call(a, "6001")
call(b, "6002")
m = mark()
c:freeze "ccm2:ctimanager"
a:hangup()
b:hangup()
third:call "6001"
in_service(m)
connected(third, m)
choose(third, "03", sales)
c:restart "ccm2:ctimanager"
full_load()

-- The CTIManager fails while a call is being answered, and while one is being transferred.
m = mark()
c:at("ccm1:ctimanager", "CallAnswer", "kill ccm1:ctimanager")
a:call "6001"
in_service(m)
connected(a, m)
choose(a, "03", sales)
c:start "ccm1:ctimanager"
full_load()

call(a, "6001")
m = mark()
c:at("ccm2:ctimanager", "CallBlindTransfer", "kill ccm2:ctimanager")
a:dial "04"
in_service(m)
rings(support, a, m)
c:start "ccm2:ctimanager"
full_load()

-- The CallManager fails with connected calls, and returns.
local function registered()
	for _, phone in ipairs { a, b, third, sales, support } do
		expect(phone, "StationRegisterAck", within "3m", from(m))
	end
end

call(a, "6001")
call(b, "6002")
m = mark()
c:kill "ccm1:callmanager"
in_service(m)
a:hangup()
b:hangup()
registered()
full_load()
m = mark()
c:start "ccm1:callmanager"
in_service(m)
registered()
full_load()
