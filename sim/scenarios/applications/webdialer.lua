-- Ada calls a colleague from a web page: WebDialer, a service of node ccm1, makes the call from her phone, and ends it.
-- Whoever cannot be served is told why.
local c = cluster([[
return {
	nodes = { { "ccm1", webdialer = true }, "ccm2" },
	groups = { devices = { "ccm1", "ccm2" } },
	pools = { devices = "devices" },
	phones = { { "SEP000000000001", count = 4, dn = "1001" } },
	users = {
		ada  = { password = "lovelace", devices = { "SEP000000000001" } },
		carl = { password = "gauss" },
	},
	parameters = { ["Maximum Concurrent Call Requests"] = 1 },
}
]])
local web = c:app "ccm1:webdialer"
local ada, bob = c:phone "SEP000000000001", c:phone "SEP000000000002"

local function is_told(user, code, text, m)
	return expect(web, "WebdialerAnswer", { user = user, code = code, text = text }, from(m),
		clause "APP-06")
end

expect(web, "Shown", { text = "connected to the CTIManager of node 1" })

say "Ada clicks a number."
local m = mark()
web:make_call("ada", "lovelace", "10 02")
expect(bob, "StationCallState", { state = "RingIn" }, from(m), clause "APP-06")
is_told("ada", 0, "Calling 1002 from SEP000000000001, line 1001.", m)
bob:answer()
expect(ada, "MediaStreamStarted", from(m), clause "APP-06")

say "She ends the call."
m = mark()
web:end_call("ada", "lovelace")
is_told("ada", 0, "The call has ended.", m)
expect(bob, "StationCallState", { state = "OnHook" }, from(m), clause "APP-06")
m = mark()
web:end_call("ada", "lovelace")
is_told("ada", 1, "There is no call to end on SEP000000000001.", m)

say "A rejected request reports the reason."
m = mark()
web:make_call("ada", "babbage", "1002")
is_told("ada", 2, "User or password is wrong.", m)
web:make_call("carl", "gauss", "1002")
is_told("carl", 5, "No phone is configured for carl.", m)
web:make_call("ada", "lovelace", "4711")
is_told("ada", 7, "4711 cannot be reached.", m)
web:make_call("ada", "lovelace", "bob")
is_told("ada", 7, "That is no number to call: digits, * # and + are.", m)

say "Only one call can be set up at a time here, so a concurrent request is rejected."
m = mark()
c:freeze("ccm1", "ctimanager")
web:make_call("ada", "lovelace", "1003")
web:make_call("carl", "gauss", "1003")
is_told("carl", 9, "Too many calls are being made at once; please try again.", m)
c:thaw("ccm1", "ctimanager")
is_told("ada", 0, "Calling 1003 from SEP000000000001, line 1001.", m)

say "Wrong passwords cause a delay, which also applies to a correct password afterward."
m = mark()
for _ = 1, 5 do
	expect_refused(function() web:profile("carl", "euler") end, "AUTHENTICATION")
end
web:profile("carl", "gauss")
is_told("carl", 2, "Too many wrong passwords; please try again in a minute.", m)
web:profile("ada", "lovelace")
is_told("ada", 0, "Done.", m)

say "A user cannot place calls on behalf of another."
m = mark()
web:make_call("ada", "lovelace", "1002", { party = "carl" })
is_told("ada", 3, "This user may not make calls for others.", m)

say "The user directory cannot be read."
m = mark()
c:lock_database()
web:make_call("ada", "lovelace", "1002")
is_told("ada", 4, "The directory of users cannot be read now.", m)
c:unlock_database()

say "The service's own user loses the right to control phones, which an administrator must fix."
m = mark()
c:leave_group("WDSysUser", "Standard CTI Allow Control of All Devices")
expect(web, "ProviderInService", from(m))
m = mark()
web:make_call("ada", "lovelace", "1002")
is_told("ada", 8, "SEP000000000001 cannot be used: the user has no control of the device.", m)
