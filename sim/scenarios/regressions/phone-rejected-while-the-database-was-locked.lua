-- CMF-15: phones that their best member had rejected, because it could not read the database, went to the next one
-- and stayed there until the better one came into service again. They ask it from time to time, and leave only for
-- who can register them.
local c = cluster([[
return {
	nodes = { "ccm1", "ccm2" },
	groups = { both = { "ccm1", "ccm2" } },
	pools = { both = "both" },
	phones = { { "SEP000000000001", dn = "1001" }, { "SEP000000000002", dn = "1002", sip = true, model = 7961 } },
	parameters = { ["Station Boot Time"] = 0, ["Station Registration Retry Interval"] = 2 },
}
]])

-- nth: an unregistration of SIP has the same answer.
for name, answer in pairs {
	SEP000000000001 = { yes = "StationRegisterAck", nth = 1, no = "StationRegisterReject", stay = "StationRegisterTokenReject" },
	SEP000000000002 = { yes = "SipRegisterOk", nth = 2, no = "SipRegisterFailure", stay = "SipTokenFailure" },
} do
	local phone = c:phone(name)
	say(name .. " is rejected by ccm1, and goes to ccm2")
	local m = mark()
	c:lock_database()
	c:at("phones", answer.no, "unlock_database")
	c:at("phones", answer.yes, "lock_database", { nth = answer.nth })
	c:reset(name)
	local there = expect(phone, answer.yes, { node = "ccm2" }, from(m), clause "CMF-15")
	expect(phone, answer.stay, within(scaled "5s"), after(there), clause "CMF-15")
	c:unlock_database()
	expect(phone, answer.yes, { node = "ccm1" }, within(scaled "5s"), after(there), clause "CMF-15")
end
