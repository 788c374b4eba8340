-- Applications acd, ivr have no service when site east fails, because none of the assumed
-- CTIManagers is left.
--
-- From rehome audit. It states what should happen, so it fails until that is fixed.

say "Tests whether this finding is fixed: Applications acd, ivr have no service when site east fails, because none of the assumed CTIManagers is left."

local c = cluster("two-groups", {
	-- These only make the run shorter.
	parameters = { ["Owner Alive Timer"] = 2, ["Password Hash Memory"] = 8 },
})

-- A user for the stand-ins of the applications.
c:administer "add applicationuser rehome-audit --password rehome-audit"
c:administer "add membership rehome-audit 'Standard CTI Enabled'"
c:administer "add membership rehome-audit 'Standard CTI Allow Control of All Devices'"
c:administer "add membership rehome-audit 'Standard CTI Allow Control of Phones supporting Connected Xfer and conf'"
c:administer "add membership rehome-audit 'Standard CTI Allow Control of Phones supporting Rollover Mode'"
local start = mark()

-- Application acd.
local app1 = c:app("audit1", { user = "rehome-audit", password = "rehome-audit",
	ctimanagers = { "ccm1", "ccm2" } })
settle "60s"

c:kill "ccm1"
c:kill "ccm2"
advance "1s"
eventually(function()
	return seen(app1, "ProviderInService", from(start)) >
		seen(app1, "ProviderOutOfService", from(start))
end, within "45s", clause "CTF-01")
