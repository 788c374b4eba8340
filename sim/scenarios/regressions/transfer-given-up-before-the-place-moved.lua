-- CAL-01: a parked party gave its place to another one, which began to give it on and gave up, all before the first move had
-- arrived. The parked call could not be retrieved any more.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2", "ccm3" },
	groups = { one = { "ccm1" }, two = { "ccm2" }, three = { "ccm3" } },
	pools = { one = "one", two = "two", three = "three" },
	park_numbers = { { "8800", node = "ccm2" } },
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
p:park()
expect(p, "StationCallState", { state = "OnHook" }, from(m))
m = mark()
a:transfer "1003"
expect(n, "StationCallState", { state = "RingIn" }, from(m))
n:answer()
expect(n, "StationCallState", { state = "Connected" }, from(m))
advance "1s"
c:slow("ccm1:callmanager", "ccm2:callmanager", "700ms")
m = mark()
a:transfer()
expect(a, "StationCallState", { state = "OnHook" }, within "10s", from(m))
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
p:call "8800"
expect(p, "MediaStreamStarted", from(m), clause "CAL-01")
