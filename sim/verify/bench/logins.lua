-- A user logs in at each of N phones, in turn, and waits until that phone has registered again.
local t = { "return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } }, pools = { p = 'g' },",
	"login_services = { { 'em', nodes = { 'ccm2' } } },",
	("phones = { { 'SEP000000000001', count = %d, dn = '10001', extension_mobility = true } },"):format(N) }
for key, entry in pairs { numbers = "{ '2@' },", users = "u@ = { password = false },",
	device_profiles = "{ 'p@', lines = { '2@' }, users = { 'u@' } }," } do
	t[#t + 1] = key .. " = {"
	for i = 1, N do t[#t + 1] = entry:gsub("@", ("%04d"):format(i)) end
	t[#t + 1] = "},"
end
local c = cluster(table.concat(t, "\n") .. "}", SHORT_TIMERS)
local m, last = mark(), nil
for i = 1, N do
	local phone = c:phone(("SEP%012d"):format(i))
	phone:login(("u%04d"):format(i))
	last = expect(phone, "StationRegisterAck", within "60s", from(m))
end
took("all are logged in", m, last)
