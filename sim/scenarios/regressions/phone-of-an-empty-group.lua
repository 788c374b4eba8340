-- USR-07: a phone that is added to a pool whose group is empty registers as soon as its group has a member,
-- whether the group is filled, the pool gets another group, or the phone moves to another pool.
local c = cluster "three-nodes"

c:administer "add devicepool spare --group Default"
c:administer "add phone SEP000000000021 --model 7960 --pool Default"
c:administer "add phone SEP000000000022 --model 7960 --pool Default"
c:administer "add phone SEP000000000023 --model 7960 --pool spare"
for i = 1, 3 do
	c:administer(("add line SEP00000000002%d 1 102%d"):format(i, i))
end

local function registers(phone, node, change)
	local m = mark()
	c:administer(change)
	expect(c:phone(phone), "StationRegisterAck", { node = node }, from(m), clause "USR-07")
end

registers("SEP000000000022", "ccm1", "change phone SEP000000000022 --pool devices")
registers("SEP000000000023", "ccm1", "change devicepool spare --group devices")
registers("SEP000000000021", "ccm3", "change group Default --members ccm3")
