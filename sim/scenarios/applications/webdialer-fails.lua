-- WebDialer loses its CTIManager, the CallManager of the phones, and its life, each with a call up. Its user is
-- told to try again as long as it cannot serve him, and can make and end calls after that.
local c = cluster([[
return {
	nodes = { { "ccm1", webdialer = true }, "ccm2", "ccm3" },
	groups = { phones = { "ccm3" } },
	pools = { phones = "phones" },
	phones = { { "SEP000000000001", count = 2, dn = "1001" } },
	users = { ada = { password = "lovelace", devices = { "SEP000000000001" } } },
}
]])
local web = c:app "ccm1:webdialer"
local ada, bob = c:phone "SEP000000000001", c:phone "SEP000000000002"

local function shows(text, by, m)
	expect(web, "Shown", { text = text }, within(by), from(m), clause "APP-08")
end
local function is_told(code, m)
	return expect(web, "WebdialerAnswer", { user = "ada", code = code }, within "12s", from(m), clause "APP-08")
end
local function calls_bob()
	local m = mark()
	web:make_call("ada", "lovelace", "1002")
	expect(bob, "StationCallState", { state = "RingIn" }, from(m), clause "APP-08")
	is_told(0, m)
	bob:answer()
	expect(ada, "MediaStreamStarted", from(m))
end
local function ends_it()
	local m = mark()
	web:end_call("ada", "lovelace")
	is_told(0, m)
	expect(bob, "StationCallState", { state = "OnHook" }, from(m), clause "APP-08")
end
local function has_to_wait()
	local m = mark()
	web:make_call("ada", "lovelace", "1002")
	is_told(6, m)
end

expect(web, "Shown", { text = "connected to the CTIManager of node 1" })
calls_bob()

say "WebDialer's CTIManager fails: the call continues, and is ended through the backup."
local m = mark()
c:kill "ccm1:ctimanager"
shows("connected to the CTIManager of node 2", "10s", m)
ends_it()

say "The backup fails while a call is being placed."
m = mark()
c:crash_at("ccm2:ctimanager", "LineCallInitiate")
has_to_wait()
shows("connected to the CTIManager of node 3", "10s", m)
calls_bob()

say "The CallManager of the phones fails."
c:kill "ccm3:callmanager"
has_to_wait()
bob:hangup()
m = mark()
c:start "ccm3:callmanager"
for _, phone in ipairs { ada, bob } do
	expect(phone, "StationRegisterAck", from(m))
end
calls_bob()

say "WebDialer fails. After a restart, it ends the call that it placed earlier."
c:kill "ccm1:webdialer"
m = mark()
c:start "ccm1:webdialer"
shows("connected to the CTIManager of node 3", "20s", m)
ends_it()
calls_bob()
