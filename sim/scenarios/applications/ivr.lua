-- Who calls the hotline is recognised by his number, gives that of his order, and gets the agent whom he needs. The
-- agent's phone shows who is calling and what he has keyed in. While no agent is free callers wait in order.
local c = cluster "hotline"
local ivr = c:app "hotline"
local rosa, mei = c:phone "SEP000000000002", c:phone "SEP000000000006"
local first, second = c:phone "SEP000000000003", c:phone "SEP000000000004"

expect(ivr, "Shown", { text = "4 of 4 ports are in service" })
expect(ivr, "LineInService", { device = "SEP000000000004" })

-- As data for a phone are shown in its event.
local function hex(text)
	return (text:gsub(".", function(letter) return ("%02x"):format(letter:byte()) end))
end
local function asks(phone, name, order, topic)
	local m = mark()
	phone:call "5100"
	expect(phone, "MediaHeard", { said = "Welcome to the hotline, " .. name ..
		". Please enter the number of your order, then press the hash key." }, from(m), clause "APP-04 APP-07")
	phone:dial(order .. "#")
	expect(phone, "MediaHeard", { said = "For questions about an order press 1, for repairs 2." }, from(m),
		clause "APP-04")
	phone:dial(topic)
	return m
end

say "A customer calls about a repair, which only 1004 handles."
local m = asks(rosa, "Rosa Lindner", "4711", "2")
local record = "number: 1002, name: Rosa Lindner, company: Lindner Mills, level: gold, since: 2011, order: 4711"
expect(second, "StationCallState", { state = "RingIn" }, from(m), clause "APP-04")
expect(ivr, "Shown", { to = "1004", text = record }, from(m), clause "APP-04 APP-07")
expect(second, "StationUserToDeviceData", { data = hex(record) }, from(m), clause "APP-04 APP-07")
second:answer()
expect(second, "MediaStreamStarted", from(m))

say "The next repair call waits until 1004 is free."
m = asks(mei, "Mei Sandoval", "42", "2")
expect(mei, "MediaHeard", { said = "All our agents are busy. Please hold the line." }, from(m), clause "APP-04")
never(first, "StationCallState", { state = "RingIn" }, within "1s", from(m), clause "APP-04")
rosa:hangup()
expect(second, "StationUserToDeviceData", from(m), clause "APP-07")
second:answer()
expect(mei, "MediaStreamStarted", from(m))
mei:hangup()

say "An order number is complete after six digits; a trailing # is not an error."
expect(mei, "StationCallState", { state = "OnHook" }, from(m))
m = asks(mei, "Mei Sandoval", "123456", "1")
expect(first, "StationCallState", { state = "RingIn" }, from(m), clause "APP-04")
never(ivr, "Shown", { text = "1006 pressed #, which is nothing" }, within "100ms", from(m), clause "APP-04")
