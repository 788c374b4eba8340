-- Report G6 of docs/reference/gateways.md. A branch loses its WAN link during a call through its own H.323 gateway.
-- The call lasts about a minute. Once in SRST, the branch can call out and be called again.
local c = cluster "gateways"
local gateway, phone = c:gateway "branch-gw", c:phone "2001"
local call = c:talk(phone, "95550123")

c:fail_wan "branch"
never(gateway, "GatewayCall", { state = "Ended" }, within "44s", clause "GWY-06")
call:expect_dropped(within "20s", clause "GWY-06")

phone:wait_for_node "branch:srst"
c:talk(phone, "911", clause "GWY-07")
c:talk(gateway, "5552002", clause "GWY-07")
