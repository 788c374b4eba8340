-- MRS-06: a call without its MTP cannot be held, so it ends when the phone's next call takes the audio.
-- Otherwise it would stay connected and silent.
local c = cluster [[
return {
	nodes = { "ccm1" }, groups = { one = { "ccm1" } }, pools = { one = "one" },
	phones = {
		{ "SEP000000000001", dn = "1001", pool = "one" },
		{ "SEP000000000002", dn = "1002", pool = "one", sip = true, model = 7961 },
		{ "SEP000000000003", dn = "1003", pool = "one", mtp_required = true },
		{ "SEP000000000004", dn = "1004", pool = "one" },
	},
	media_resources = { { "mtp", type = "mtp", pool = "one" } },
	media_groups = { { "in_no_list", members = { "mtp" } } },
}
]]
local first, second = c:phone "1003", c:phone "1004"

for _, dn in ipairs { "1001", "1002" } do
	local phone = c:phone(dn)

	c:talk(first, phone)
	local m = mark()
	expect_refused(function() phone:hold() end, "OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE", clause "MRS-06")
	never(first, "MediaStreamStopped", within "3s", from(m), clause "MRS-06")

	second:call(dn)
	advance "1s"
	phone:answer()
	expect(second, "MediaStreamStarted", from(m))
	first:wait_for_state("IDLE", clause "MRS-06")
	assert(c:why(first):gsub("%s+", " "):find("could not hold the call without an MTP", 1, true))
	never(second, "MediaStreamStopped", within "3s", from(m), clause "MRS-06")
	second:hangup()
	phone:wait_for_state "IDLE"
end
c:rest({ prove = true })
