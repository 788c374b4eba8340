local basic = c:app("basic", { user = "ivr", ctimanagers = { "ccm2" } })
basic:open "SEPA"
settle "5s"

act(app, "call", "SEPA", "7000")
local call = got("CallStateChanged", "SEPA", { state = "RINGBACK", called = "7000", called_name = "Support" })
got("NewCall", "SEP1", { calling = "1001", called = "1011", original_called = "7000", original_called_name = "Support",
	last_redirecting = "", reason = "NORMAL", global_call_handle = call.global_call_handle })
local ringback = mark()
advance "10s"
got("NewCall", "SEP2", { called = "1012", global_call_handle = call.global_call_handle })
assert(seen(basic, "CallStateChanged", from(ringback)) == 0)

act(app, "answer", "SEP2")
for _, observer in ipairs { app, basic } do
	expect(observer, "CallStateChanged", { device = "SEPA", state = "CONNECTED", called = "1012", original_called = "7000" },
		within "1ms", from(step))
	expect(observer, "jtapi.CallCtlConnEstablishedEv", { address = "1012" }, within "1ms", from(step))
	expect(observer, "jtapi.ConnDisconnectedEv", { address = "7000" }, within "1ms", from(step))
end
expect(c:phone "SEPA", "StationCallInfo", { called_party = "1012", original_called_party = "7000" }, within "1ms", from(step))
act(app, "drop", "SEPA")
assert(seen(basic, "jtapi.ConnDisconnectedEv", { address = "7000" }, from(step)) == 0)

-- An application that is not extended sees an ordinary call at a member, and can answer it.
local desk = c:app("desk", { user = "ivr", ctimanagers = { "ccm1" } })
desk:open "SEP1"
desk:open "SEP2"
settle "5s"
act(app, "call", "SEPA", "7000")
advance "10s"
expect(desk, sequence {
	{ "NewCall", device = "SEP1", calling = "1001", called = "1011", original_called = "7000" },
	{ "CallClosed", device = "SEP1" },
}, within "1ms", from(step))
act(desk, "answer", "SEP2")
expect(desk, "CallStateChanged", { device = "SEP2", state = "CONNECTED", calling = "1001" }, within "1ms", from(step))
hang_up "SEPA"
