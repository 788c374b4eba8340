-- Report G7 of docs/reference/gateways.md. A route list tries its next member after every failure except an
-- unallocated number (1), a busy user (17) and a lack of bandwidth (125), but not after an answer.
local c = cluster "gateways"
local first, second, phone = c:gateway "hq-gw", c:gateway "branch-gw", c:phone "1001"

for _, cause in ipairs { 3, 21, 27, 28, 34, 41, 65, 102 } do
	first:respond(cause)
	phone:call "95550123"
	expect(second, "GatewayCall", { state = "RingIn", called = "5550123" }, within "1s", clause "RTE-05")
	phone:hangup()
	second:wait_for_state "IDLE"
end
for _, cause in ipairs { 1, 17, 125 } do
	first:respond(cause)
	phone:call "95550123"
	never(second, "GatewayCall", within "5s", clause "RTE-05")
	phone:wait_for_state(cause == 17 and "BUSY" or "REORDER")
	phone:hangup()
	phone:wait_for_state "IDLE"
end

first:respond "answer"
local call = c:talk(phone, "95550123")
first:unplug()
never(second, "GatewayCall", within "5s", clause "RTE-05")
call:expect_dropped(clause "GWY-09")
