-- Faults that strike at a signal of the recovery itself, and not at a time: the program that meets it stands there
-- until they are done.
local c   = cluster "three-nodes"
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3", "ccm2" } })

ivr:open "CTIRP_5000"
expect(ivr, "LineInService", { device = "CTIRP_5000", node = "ccm1" }, clause "CMF-01")

say "The next CallManager fails during the open request, and no other is left."
local m = mark()
c:at("ccm3:ctimanager", "CtiDeviceOpenDeviceReq", "kill ccm2:callmanager", { moment = "before_sent" })
c:kill("ccm1", "callmanager")
expect(ivr, sequence { { "DeviceOutOfService", cause = "CALLMANAGER_FAILURE" },
                       { "DeviceOutOfService", cause = "NOCALLMANAGER_AVAILABLE" } }, within "5s", from(m), clause "CMF-04")
c:start "ccm2:callmanager"
expect(ivr, "DeviceInService", { node = "ccm2" }, from(m), clause "CMF-10")

say "The CTIManager is frozen as it learns that the primary CallManager is back, and handles that when it resumes."
local back = mark()
m = back
c:at("ccm3:ctimanager", "CcmInService", "freeze ccm3:ctimanager")
c:start("ccm1:callmanager", { no_wait = true })
expect(c, "SDLLinkISV", { NodeID = "ccm1", RemoteNodeID = 3, RemoteApplicationId = 200 }, from(m))
never(ivr, "DeviceOutOfService", within "1s", from(m))
c:thaw "ccm3:ctimanager"
expect(ivr, sequence { { "DeviceOutOfService", cause = "REHOME_TO_HIGHER_PRIORITY_CM" },
                       { "DeviceInService", node = "ccm1" } }, from(m), clause "CMF-07")

say "Broken links reconnect, and their devices return to service."
m = mark()
c:drop_link("ccm1:callmanager", "ccm3:ctimanager")
expect(ivr, sequence { { "DeviceOutOfService" }, { "DeviceInService" }, { "LineInService", node = "ccm1" } },
       within "5s", from(m), clause "CMF-06 CMF-07")
m = mark()
c:drop_link("app:ivr", "ccm3:ctimanager")
expect(ivr, sequence { { "DeviceOutOfService", cause = "CTIMANAGER_FAILURE" }, { "ProviderOutOfService" },
                       { "ProviderInService", node = "ccm2" }, { "DeviceInService" } }, within "5s", from(m), clause "CTF-01")

say "A slow connection between the application and the CTIManager only delays the messages."
expect(c:phone "SEP000000000001", "StationRegisterAck", { node = "ccm1" }, from(back), clause "CMF-15")
eventually(function() return seen(ivr, "LineInService", { node = "ccm1" }, from(m)) > 0 end, clause "CTF-03")
c:slow("app:ivr", "ccm2:ctimanager", "300ms")
m = mark()
c:phone "SEP000000000001":call "5000"
local call = expect(ivr, "NewCall", from(m))
assert(call.took >= 250, "it came after " .. call.took .. " ms")
c:slow("app:ivr", "ccm2:ctimanager", "0")
c:phone "SEP000000000001":hangup()

say "A node that finds the database locked serves no devices; the other nodes continue."
expect(ivr, "CallClosed", from(m))
m = mark()
c:lock_database()
c:restart("ccm1", "callmanager", { no_wait = true })
expect(ivr, sequence { { "DeviceOutOfService" }, { "DeviceInService", node = "ccm2" } }, within "5s", from(m), clause "CMF-01")
never(ivr, "DeviceInService", { node = "ccm1" }, within(scaled "70s"), from(m)) -- it starts after 60 s
c:unlock_database()
expect(ivr, "DeviceInService", { node = "ccm1" }, from(m), clause "CMF-07")
