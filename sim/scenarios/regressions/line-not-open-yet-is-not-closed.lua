-- CTF-10: the right of control of all devices was taken away while a line was being opened: the application was told that the line was closed,
-- of which it had no handle yet, and then that its opening had failed.
strict(false) -- an action that loses the race is refused
local ALL = "Standard CTI Allow Control of All Devices"
local c   = cluster "three-nodes"
c:join_group("ivr", ALL)
local ivr = c:app("ivr", { user = "ivr", ctimanagers = { "ccm3" } })

ivr:open "SEP000000000002"
expect(ivr, "LineInService", { device = "SEP000000000002" })
local m = mark()
ivr:lineclose("SEP000000000002", "1002")
expect(ivr, "Response", { result = "SUCCESS" }, from(m))
c:slow("ccm3:ctimanager", "ccm1:callmanager", "1s")
m = mark()
ivr:lineopen("SEP000000000002", "1002")
c:leave_group("ivr", ALL)
expect(ivr, "DeviceClosed", { device = "SEP000000000002" }, from(m), clause "USR-04")
expect(ivr, "ProviderInService", from(m), clause "USR-04")
never(ivr, "LineClosed", { device = "SEP000000000002" }, within "1s", from(m), clause "CTF-10")
