-- APP-08: WebDialer's CTIManager died after it had made a call and before it had said so, or before the call rang. The user was
-- told that the call could not be made, while the other phone rang.
local c = cluster([[
return {
	nodes = { { "ccm1", webdialer = true }, "ccm2", "ccm3" },
	groups = { phones = { "ccm3" } },
	pools = { phones = "phones" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	users = { ada = { password = "lovelace", devices = { "SEP000000000001" } } },
}
]])
local web, ada, bob = c:app "ccm1:webdialer", c:phone "SEP000000000001", c:phone "SEP000000000002"

local function calls_bob()
	local m = mark()
	web:make_call("ada", "lovelace", "1002")
	expect(bob, "StationCallState", { state = "RingIn" }, from(m))
	expect(web, "WebdialerAnswer", { user = "ada", code = 0, text = "Calling 1002 from SEP000000000001, line 1001." },
		from(m), clause "APP-08")
	m = mark()
	web:end_call("ada", "lovelace")
	expect(web, "WebdialerAnswer", { user = "ada", code = 0 }, from(m), clause "APP-08")
	expect(bob, "StationCallState", { state = "OnHook" }, from(m), clause "APP-08")
end

expect(web, "ProviderInService", { node = "ccm1" })
c:crash_at("ccm1:ctimanager", "CtiLineCallInitiateRes")
calls_bob()
settle "10s"
c:crash_at("ccm2:ctimanager", "CtiCallStateNotify", { nth = 2 })
calls_bob()
