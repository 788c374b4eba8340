-- CAL-01: Maximum Call Duration Timer and Maximum Hold Duration Timer could be set, and no call ended because of them.
local c = cluster [[
return {
	nodes = { "ccm1", "ccm2" }, groups = { one = { "ccm1" }, two = { "ccm2" } }, pools = { one = "one", two = "two" },
	phones = { { "SEP000000000001", dn = "1001", pool = "one" }, { "SEP000000000002", dn = "1002", pool = "two" } },
	parameters = { ["Maximum Call Duration Timer"] = 2, ["Maximum Hold Duration Timer"] = 1 },
}
]]
local anna, bert = c:phone "SEP000000000001", c:phone "SEP000000000002"

local function talk()
	local m = mark()
	anna:call "1002"
	expect(bert, "StationCallState", { state = "RingIn" }, within "3s", from(m))
	bert:answer()
	expect(anna, "MediaStreamStarted", within "3s", from(m))
	return m
end

local m = talk()
never(bert, "StationCallState", { state = "OnHook" }, within "115s", from(m), clause "CAL-01")
expect(bert, "StationCallState", { state = "OnHook" }, within "6s", from(m), clause "CAL-01")
expect(anna, "StationCallState", { state = "OnHook" }, within "3s", from(m), clause "CAL-01")
expect(c, "MaxCallDurationTimeout", { DeviceName = "SEP000000000001", DirNum = "1001" }, within "1s", from(m))

talk()
m = mark()
bert:hold()
expect(anna, "StationCallState", { state = "OnHook" }, within "61s", from(m), clause "CAL-01")
expect(c, "MaxHoldDurationTimeout", { DeviceName = "SEP000000000002", DirNum = "1002" }, within "1s", from(m))
