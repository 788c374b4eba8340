-- CAL-01: a party was transferred, and its new peer began to transfer it on and gave up, all before the first transfer had arrived.
-- Resumed, the call stayed silent.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { one = { "ccm1" }, two = { "ccm2" }, three = { "ccm3" } },
	pools = { one = "one", two = "two", three = "three" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "one" },
		{ "SEP000000000002", dn = "1002", pool = "two" },
		{ "SEP000000000003", count = 2, dn = "1003", pool = "three" },
	},
}
]])
local a, p, n, d = c:phone "SEP000000000001", c:phone "SEP000000000002", c:phone "SEP000000000003", c:phone "SEP000000000004"
local m = mark()
a:call "1002"
expect(p, "StationCallState", { state = "RingIn" }, from(m))
p:answer()
expect(a, "StationCallState", { state = "Connected" }, from(m))
m = mark()
p:transfer "1003"
expect(n, "StationCallState", { state = "RingIn" }, from(m))
n:answer()
expect(n, "StationCallState", { state = "Connected" }, from(m))
advance "1s"
c:slow("ccm1:callmanager", "ccm2:callmanager", "700ms")
m = mark()
p:transfer()
expect(p, "StationCallState", { state = "OnHook" }, within "10s", from(m))
m = mark()
n:transfer "1004"
expect(d, "StationCallState", { state = "RingIn" }, within "1s", from(m))
d:answer()
expect(d, "StationCallState", { state = "Connected" }, within "1s", from(m))
n:transfer()
advance "20ms"
d:hangup()
advance "5s"
c:slow("ccm1:callmanager", "ccm2:callmanager", "0s")
m = mark()
n:resume()
expect(n, "StationCallState", { state = "Connected" }, from(m), clause "CAL-01")
expect(n, "MediaStreamStarted", from(m), clause "CAL-01")
