-- A device's list is searched first, then its pool's, and then the resources that are in no group.
local c = cluster [[
return {
	nodes = { "ccm1" }, groups = { g = { "ccm1" } }, pools = { p = { group = "g", media_list = "pool" } },
	media_resources = {
		{ "FREE", type = "mtp" }, { "POOL", type = "mtp", capacity = 2 },
		{ "OWN", type = "mtp", capacity = 4 }, { "XCODE", type = "transcoder", capacity = 1 },
	},
	media_groups = { { "own", members = { "OWN", "XCODE" } }, { "pool", members = { "POOL" } } },
	media_lists = { { "own", groups = { "own" } }, { "pool", groups = { "pool" } } },
	phones = {
		{ "SEP000000001001", count = 5, dn = "1001", mtp_required = true, media_list = "own" },
		{ "SEP000000002001", count = 5, dn = "2001" },
	},
}
]]

-- In a group, an MTP and a transcoder are equal candidates.
for i, resource in ipairs { "OWN", "XCODE", "OWN", "POOL", "FREE" } do
	local phone = c:phone(tostring(1000 + i))

	c:talk(phone, c:phone(tostring(2000 + i)), clause "MRS-02")
	assert(c:why(phone):gsub("%s+", " "):find("through the %a+ " .. resource), resource)
end
