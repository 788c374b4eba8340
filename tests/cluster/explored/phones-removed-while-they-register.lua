-- Phones are removed with a turn to register, and before they get it. Their turns must end.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { g1 = { "ccm1" } },
	pools = { p1 = "g1" },
	phones = { { "SEP000000000001", dn = "1001" } },
	parameters = {
		["Station Boot Time"] = 3,
	},
}
]])

c:freeze("phones")
c:administer("add phone SEP000000000092 --pool p1 --model 8845")
c:administer("remove phone SEP000000000092")
c:thaw("phones")
advance "1s"
c:freeze("phones")
c:administer("add phone SEP000000000091 --pool p1 --model 7960")
c:unplug("SEP000000000091")
c:administer("remove phone SEP000000000091")
c:thaw("phones", { batch = true })
c:rest({ prove = true })
