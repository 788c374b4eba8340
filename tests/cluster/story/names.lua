-- A story claims a loop only if the call came round, and has no name that an SRST router made up.
for i = 1, 14 do
	c:administer(("add number %d --cfa %d"):format(4000 + i, 4001 + i))
	c:administer(("add translation %d --mask %d"):format(4100 + i, 4101 + i))
end
c:administer "add translation 63! --prefix 63"
c:administer "change gateway gw --pool far --srst-patterns 911"
advance "10s"
assert(not try("4001", "1001", "more than 12 times, which is the limit"):find "loop")
assert(not try("4101", "1001", "a chain that is too long"):find "loop")
try("631", "1001", "the patterns form a loop")
c:administer "change number 4009 --cfa 4005"
advance "2s"
try("4001", "1001", "the forwards form a loop", "To end the loop")

c:fail_wan "branch"
c:phone("3001"):wait_for_node("branch:srst", within "5m")
advance "1m"
assert(not try("911", "3001", "the SRST pattern 911", "the site's gateways"):find "route list")
c:unplug "gw"
advance "1m"
call("3001", "911")
advance "30s"
assert(not says(c:why "3001", "The SRST router had no gateway left"):find "911/")
