-- An urgent pattern takes a call at any key speed, and a story names the number that a match hides.
for _, words in ipairs {
	"add translation 100 --mask 2001 --urgent t",
	"add number 3002/Park",
	"change searchspace Lobby --partitions Park,Staff",
	"add phone SEPW --pool hq --enbloc t",
	"add line SEPW 1 4001",
} do
	c:administer(words)
end
advance "30s"
local urgent = { "The pattern is urgent", "before the remaining keys of 1007", "the directory number 1007" }

local function rings(phone, ...)
	c:phone(phone):wait_for_state("RINGING", within "20s")
	for _, caller in ipairs { ... } do
		hangup(caller)
	end
end

try("1007", "1001", "2001", table.unpack(urgent))
for _, keys in ipairs { "1007", "1007#", "10099" } do
	call("1001", keys)
	rings("2001", "1001")
end
c:phone("1001"):offhook()
advance "1s"
c:phone("1001"):dial "1007"
rings "2001"
says(c:why(c:why("1001"):match "%d+|%d+"), table.unpack(urgent))
hangup "1001"
-- A phone that rings begins its call with another key.
call("2002", "3001")
c:administer "add translation 200 --mask 2001 --urgent t"
call("SEPW", "1001")
call("1001", "2002")
rings("2001", "1001", "SEPW", "2002")

for _, caller in ipairs { "SEPW", "2002", "gw" } do
	assert(not try("1007", caller, "1007 is a line"):find "urgent")
end
for _, caller in ipairs { "SEPW", "2002" } do
	call(caller, "1007")
	rings("1007", caller)
end

try("3002", "2001", "unassigned", "the directory number 3002 in partition Staff, which comes later")
assert(not try("3001", "2001", "3001 (in partition Staff)"):find "hides")
