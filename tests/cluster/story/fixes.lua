-- Each broken dial plan names its cause, and the commands that it prints make the call work.
c:outside("main", { respond = "ring" })
for _, case in ipairs {
	{ "912125550100", "2001", "its partition PSTN is not in the search space Lobby of the caller", "--partitions" },
	{ "1002", "2002", "is in partition Staff, and no search space is set for the caller", "--device-css" },
	{ "0", "1001", "changes it to 1002", "no search space is set for the translation pattern 0", "--css" },
	{ "1005", "1001", "Forward All of 1005 sends the call to 1002", "for the forward of 1005", "--cfa-css" },
	{ "1003", "1001", "the forwards form a loop", "--cfa ''" },
	{ "7002", "1001", "The hunt list Closed is disabled", "--enabled t" },
	{ "9011", "1001", "the route pattern 9.0!, which is set to block calls", "--block f" },
} do
	local text = try(case[1], case[2], "would fail with reorder tone", table.unpack(case, 3))
	for words in text:gmatch "rehome admin ([^\n]*)" do
		c:administer(words)
	end
	advance "2s"
	assert(not c:why(case[1], { from = case[2] }):find "would fail", "not fixed: " .. text)
end
try("900", "1001", "also has no trunk, gateway or route list")
try("61", "1001", "the patterns form a loop")
try("8801", "1007", "the park number 8801, but it is in partition Park")
try("4999", "1001", "No number or pattern in any partition matches 4999")
try("07", "spare", "would be offered to 1007")

-- The line's search space would not help a forward other than Forward All.
c:administer "change number 1006 --cfur 1002 --cfur-int 1002"
c:phone("1006"):unplug()
advance "2m"
for words in try("1006", "1001", "would fail with reorder tone", "--cfur-css"):gmatch "rehome admin ([^\n]*)" do
	c:administer(words)
end
advance "2s"
try("1006", "1001", "would be offered to 1002")
