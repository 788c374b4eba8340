-- Softphones in tandem share notes by way of their desk phones, whatever these speak; over SIP by UDP nothing can be
-- passed on, and who writes is told that.
local c = cluster([[
return {
	nodes = { "ccm1" },
	groups = { all = { "ccm1" } },
	pools = { all = "all" },
	phones = {
		{ "SEP000000000001", dn = "1001" },
		{ "SEP000000000002", dn = "1002", model = 7970, sip = true },
		{ "SEP000000000003", dn = "1003", model = 7961, sip = true, transport = "udp" },
	},
	users = {
		ada = { password = "ada", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000001" } },
		ben = { password = "ben", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000002" } },
		cleo = { password = "cleo", groups = { "Standard CTI Enabled" }, devices = { "SEP000000000003" } },
	},
	apps = {
		ada = { kind = "softphone", ctimanagers = { "ccm1" }, config = { phone = "SEP000000000001" } },
		ben = { kind = "softphone", ctimanagers = { "ccm1" }, config = { phone = "SEP000000000002" } },
		cleo = { kind = "softphone", ctimanagers = { "ccm1" }, config = { phone = "SEP000000000003" } },
	},
}
]])
local ada, ben, cleo = c:app "ada", c:app "ben", c:app "cleo"

local function shows(who, text, m)
	return expect(who, "Shown", { text = text }, from(m), clause "APP-01 DEV-12")
end

local function talk(number, other, phone)
	local m = mark()
	ada:call(number)
	shows(other, "1001 calls " .. number, m)
	other:note "who is that?"
	shows(other, "the note is kept; the other side sees what is noted while you talk", m)
	other:answer()
	shows(ada, "connected with " .. number, m)
	shows(other, "connected with 1001", m)
	expect(c:phone(phone), "MediaStreamStarted", from(m))
	expect(c:phone "SEP000000000001", "MediaStreamStarted", from(m))
end

for _, app in ipairs { ada, ben, cleo } do expect(app, "LineInService") end
talk("1002", ben, "SEP000000000002")
local m = mark()
ada:note "order 4711"
shows(ben, "1001 notes: order 4711", m)
ben:note "paid"
shows(ada, "1002 notes: paid", m)
local longest = string.rep("x", 197) .. "end"
ben:note(longest)
shows(ada, "1002 notes: " .. longest, m)
expect_refused(function() ben:note(longest .. "!") end, "INVALID_PARAMETER")
ben:note ""
shows(ada, "1002 notes: ", m)
ada:hangup()
shows(ben, "the call with 1001 is over", m)

talk("1003", cleo, "SEP000000000003")
m = mark()
cleo:note "gone by Friday"
shows(cleo, "note: device data cannot be passed to a SIP phone over UDP; it is kept, and the other side does not see it", m)
ada:hangup()
shows(cleo, "the call with 1001 is over", m)
m = mark()
cleo:history()
assert(expect(cleo, "Shown", from(m)).text:find "gone by Friday$")
