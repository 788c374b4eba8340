-- A device of a shared line answers, and its node fails before the caller has taken its leg. The
-- caller rejects that leg with CcTakeRej, and another device of the line can still answer.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { first = { "ccm1" }, second = { "ccm2" } },
	pools = { first = "first", second = "second" },
	phones = {
		{ "SEP000000001001", dn = "1001", pool = "first", enbloc = true },
		{ "SEP000000001002", dn = "2000", pool = "first" },
		{ "SEP000000001003", dn = "2000", pool = "second" },
	},
}
]], { speed = 10 })
local caller = c:phone "SEP000000001001"
local near, far = c:phone "SEP000000001002", c:phone "SEP000000001003"

caller:call "2000"
advance "100ms"
c:at("ccm1:callmanager", "CcConnectInd", "freeze ccm1:callmanager", { moment = "after-handled" })
far:answer()
advance "100ms"
c:kill "ccm2:callmanager"
advance "100ms"
c:predicted("OWNER_CHANGES", "watch CcTakeRej|clock")
c:thaw("ccm1:callmanager", { batch = true })
advance "100ms"
c:predicted("OWNER_CHANGES", "ccm1:callmanager CcTakeRej at 0 ms:|nothing else")
near:answer()
advance "100ms"
c:predicted("OWNER_CHANGES", "1001 talks to 2000")
c:rest({ prove = true })
