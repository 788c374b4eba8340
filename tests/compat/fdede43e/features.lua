-- The stored login, media resources and directory servers have their effects.
local c = cluster "./cluster.db"
settle "5s"

-- Zoe is logged in at SEPD, and SEPE requires an MTP.
local call = c:talk("1005", "3001")
c:phone("SEPD"):wait_for_state "CONNECTED"
assert(c:why("MTP_3"):find "2 of")
call:hangup()

-- Her password is checked by the second directory server, and then by none.
c:fail_directory "ldap1"
local first = c:app("first", { user = "zoe", password = "zoe", ctimanagers = { "ccm2" } })
first:open "SEPA"
expect(first, "LineInService", { device = "SEPA" }, within "5s")
c:fail_directory "ldap2"
local m = mark()
c:kill "ccm2:ctimanager"
c:start "ccm2:ctimanager"
expect(c, "LDAPServerUnreachable", { LoginUserId = "zoe" }, from(m), within "2m")
