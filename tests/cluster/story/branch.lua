-- What a CallManager cannot know: a full gateway, and a WAN failure that nobody has noticed yet.
c:talk("1001", "8100")
try("8101", "2001", "The gateway gw has no free channel")
hangup "1001"
assert(not c:why("8101", { from = "2001" }):find "no free channel")

c:talk("3001", "1001")
c:fail_wan "branch"
advance "1s"
try("1007", "3002", "would fail", "The WAN link of branch has been down")
advance "200s"
says(c:why "1001", "was dropped at", "due to 'fail_wan branch'", "without audio")
try("3002", "3001", "would be offered to 3002", "branch:srst")

c:outside("main"):call "4999"
advance "1s"
says(c:why "main", "matched 4999", "came in through main")
