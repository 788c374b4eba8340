-- Application ivr opens 7 devices, and the limit of a provider is 3.
--
-- From rehome audit. It states what should happen, so it fails until that is fixed.

say "Tests whether this finding is fixed: Application ivr opens 7 devices, and the limit of a provider is 3."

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

-- Application ivr.
local app1 = c:app("audit1", { user = "rehome-audit", password = "rehome-audit",
	ctimanagers = { "ccm1", "ccm2" } })
for _, device in ipairs {
	"CTIP_6001", "CTIP_6002", "CTIP_6003", "CTIP_6004",
	"CTIP_7001", "CTIRP_5000",
} do app1:open(device, { media = "none" }) end
for _, device in ipairs {
	"SEP000000000001",
} do app1:open(device, { media = "watch" }) end
settle "60s"

never(c, "MaxDevicesPerProviderExceeded", within "15s", from(start), clause "MGR-09")
