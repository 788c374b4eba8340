-- GRP-01: a user group grants the CTI roles that it has, for as long as it has them.
local c = cluster "three-nodes"

c:administer 'add usergroup Recorders --roles "Standard CTI Enabled"'
c:administer 'change applicationuser ivr --usergroups Recorders'
local m = mark()
local recorder = c:app("ivr", { password = "ivr", ctimanagers = { "ccm1" } })
expect(recorder, "ProviderInService", from(m), clause "GRP-01")

m = mark()
c:administer 'change usergroup Recorders --roles ""'
expect(recorder, "ProviderClosed", from(m), clause "GRP-01")
